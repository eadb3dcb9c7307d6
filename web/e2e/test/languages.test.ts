import arabic from "../../../locales/catalogs/ar.json" with { type: "json" };
import polish from "../../../locales/catalogs/pl.json" with { type: "json" };
import chinese from "../../../locales/catalogs/zh-Hant.json" with { type: "json" };
import { account } from "../src/accounts.js";
import { NEW_CONTEXT, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

function languagesOf(urls: readonly string[]): string[] {
  return [
    ...new Set(
      urls.flatMap((url) => /\/texts-(.+)-(?:initial|lazy|admin|emoji)-/.exec(url)?.[1] ?? []),
    ),
  ];
}

test("downloads only the user's language, and opens offline in a newly chosen one", async () => {
  const visitor = await Visitor.open(url, { ...WITH_SERVICE_WORKER, isNew: true, locale: "zh-TW" });
  const { page } = visitor;
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  // A new worker waits while the old one is still caching scripts.
  const workerScript = () =>
    page.evaluate(
      async () =>
        (await navigator.serviceWorker.ready).waiting?.scriptURL ??
        navigator.serviceWorker.controller?.scriptURL,
    );
  await visitor.storeSession(await account(url, "Ann"));

  await page.goto("/settings");
  const list = page.getByRole("combobox", { name: chinese["profile.language"] });
  const note = await list.locator("optgroup:has([value=pl])").getAttribute("label");
  expect(note).toBe(chinese["language.modelTranslated"]);
  await expect.poll(workerScript).toBe(`${url}/sw.js?zh-Hant`);
  const cached = await page.evaluate(async () => {
    const [name = ""] = await caches.keys();
    return (await (await caches.open(name)).keys()).map(({ url }) => url);
  });
  expect([languagesOf(requested), languagesOf(cached)]).toEqual([["zh-Hant"], ["zh-Hant"]]);

  await list.selectOption("Polski");
  await expect.poll(workerScript).toBe(`${url}/sw.js?pl`);
  await page.context().setOffline(true);
  await page.reload();
  await page.getByRole("combobox", { name: polish["profile.language"] }).waitFor();
});

test("keeps the language if another cannot be loaded", async () => {
  const { page } = await Visitor.open(url, NEW_CONTEXT);
  await page.route("**/assets/texts-de-*", (route) => route.abort());
  await page.goto("/");
  const list = page.getByRole("combobox", { name: "Language" });

  await list.selectOption("Deutsch");

  await page.getByRole("alert").getByText("Could not load the language").waitFor();
  await expect(list).toHaveValue("en");
  await page.reload();
  await expect(list).toHaveValue("en");
});

test("shows the widget in the browser's language and direction", async () => {
  const { page } = await Visitor.open(url, { ...NEW_CONTEXT, locale: "ar-EG" });

  await page.goto("/embed/room.html");

  await page.getByText(arabic["embedded.connecting"]).waitFor();
  await expect(page.locator(".kodama [lang=ar]")).toHaveAttribute("dir", "rtl");
  await expect(page.getByRole("main")).toHaveCSS("direction", "rtl");
});
