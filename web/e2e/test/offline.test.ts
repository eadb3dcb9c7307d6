import { account, direct } from "../src/accounts.js";
import {
  composer,
  delivery,
  details,
  messageToolsReady,
  NEW_CONTEXT,
  openDetails,
  sidebar,
  signOut,
  textIn,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import type { ContextOptions } from "../src/contexts.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const NOT_LOADED = "This could not be loaded.";

async function conversation(options: ContextOptions = WITH_SERVICE_WORKER) {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url, options);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await composer(visitor.page).waitFor();
  return { page: visitor.page, context: visitor.page.context() };
}

test("opens the settings for the first time offline, and signs out", async () => {
  const { page, context } = await conversation();
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state))
    .toBe("activated");
  await context.setOffline(true);

  await signOut(page);

  await page.locator("input[name=password]").waitFor();
});

test("signs out offline without a service worker", async () => {
  const { page, context } = await conversation(NEW_CONTEXT);
  await context.setOffline(true);

  await page.getByRole("link", { name: "Settings", exact: true }).click();
  const alert = page.getByRole("alert").filter({ hasText: NOT_LOADED });
  await alert.getByRole("button", { name: "Sign out" }).click();
  await sidebar(page).waitFor({ state: "detached" });

  await context.setOffline(false);
  await page.locator("input[name=password]").waitFor();
});

test("explains a panel that cannot be loaded, and shows it when the network returns", async () => {
  const { page, context } = await conversation(NEW_CONTEXT);
  const dialog = page.getByRole("dialog", { name: NOT_LOADED });
  await context.setOffline(true);
  await composer(page).fill("Half a thought");

  await openDetails(page);
  await dialog.getByRole("button", { name: "Close" }).click();
  await details(page).waitFor({ state: "detached" });
  await openDetails(page);
  await dialog.waitFor();
  await context.setOffline(false);

  await details(page).getByRole("heading").first().waitFor();
  await expect(dialog).toHaveCount(0);
  await expect.poll(() => textIn(composer(page))).toBe("Half a thought");
});

test("keeps working if the script of the unsent text banner cannot be loaded", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url, NEW_CONTEXT);
  const { page } = visitor;
  const script = /\/assets\/recovery-/;
  await page.route(script, (route) => route.abort());
  const failed = page.waitForEvent("requestfailed", (request) => script.test(request.url()));
  await visitor.openSignedIn(ann, `/r/${roomId}`);

  // A draft makes the page render the banner.
  await composer(page).fill("Still here");
  await failed;
  await page.reload();
  await expect.poll(() => textIn(composer(page))).toBe("Still here");
  await messageToolsReady(page);
  await composer(page).press("Enter");

  await delivery(page, "Still here", "acked").waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});
