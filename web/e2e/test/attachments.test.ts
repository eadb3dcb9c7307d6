import type { Page } from "@playwright/test";
import { type Account, account, direct } from "../src/accounts.js";
import {
  composer,
  details,
  message,
  messageToolsReady,
  openDetails,
  sendMessage,
  textIn,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("sends an image and a document to another user, and deletes them", {
  tag: "@journey",
}, async () => {
  const [ann, ken] = [await account(url, "Ann"), await account(url, "Ken")];
  const { roomId } = await direct(ann, ken);
  const [here, there] = [
    await Visitor.open(url, WITH_SERVICE_WORKER),
    await Visitor.open(url, WITH_SERVICE_WORKER),
  ];
  await Promise.all([
    here.openSignedIn(ann, `/r/${roomId}`),
    there.openSignedIn(ken, `/r/${roomId}`),
  ]);
  const { page } = here;
  await composer(page).waitFor();

  const image = await page.screenshot();
  await page.locator("[data-composer] input[type=file]").setInputFiles([
    { name: "花見.png", mimeType: "image/png", buffer: image },
    { name: "plan.txt", mimeType: "text/plain", buffer: Buffer.from("Meet at ten.") },
  ]);
  await page.getByText("12 bytes").waitFor();
  await sendMessage(page, "From the park");

  const came = message(there.page, "From the park");
  const shown = came.getByRole("button", { name: "Enlarge 花見.png" });
  // Space with the image's aspect ratio is reserved before it loads.
  const { width, height } = (await shown.boundingBox()) ?? { width: 0, height: 1 };
  expect(width / height).toBeCloseTo(1280 / 800, 1);
  await shown.click();
  const large = there.page.getByRole("dialog").getByRole("img", { name: "花見.png" });
  await expect.poll(() => large.evaluate((img: HTMLImageElement) => img.naturalWidth)).toBe(1280);
  await there.page.goBack();
  await large.waitFor({ state: "detached" });
  await shown.press("Enter");
  await there.page
    .getByRole("button", { name: "Full size" })
    .and(focused(there.page))
    .press("Enter");
  await there.page.getByRole("button", { name: "Fit to window" }).press("Escape");
  await shown.and(focused(there.page)).waitFor();
  const [download] = await Promise.all([
    there.page.waitForEvent("download"),
    came.getByRole("link", { name: "Download plan.txt" }).click(),
  ]);
  expect(download.suggestedFilename()).toBe("plan.txt");

  await openDetails(there.page, "Files");
  const stored = details(there.page).getByRole("region", { name: "Files and images" });
  await stored.getByRole("link", { name: "花見.png", exact: true }).waitFor();
  await stored.getByRole("link", { name: "plan.txt", exact: true }).waitFor();

  await messageToolsReady(page);
  await composer(page).press("ArrowUp");
  const editor = page.getByRole("textbox", { name: "Edit the message" });
  await editor.waitFor();
  await expect(page.getByRole("button", { name: "Enlarge 花見.png" })).toHaveCount(1);
  await editor.press("Escape");

  await ann.api.changes.delete(roomId, 1);
  await shown.waitFor({ state: "detached" });
  await expect(stored.getByRole("listitem")).toHaveCount(0);
  expect((await ken.api.files.list(roomId)).files).toEqual([]);
  expect([...here.consoleErrors, ...there.consoleErrors]).toEqual([]);
});

const focused = (page: Page) => page.locator(":focus");

/** A one-page PDF that is half red. PDF readers tolerate the missing cross-reference table. */
const PDF = `%PDF-1.4
1 0 obj <</Type /Catalog /Pages 2 0 R>> endobj
2 0 obj <</Type /Pages /Kids [3 0 R] /Count 1>> endobj
3 0 obj <</Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R>> endobj
4 0 obj <</Length 29>> stream
1 0 0 rg 0 421 595 421 re f
endstream endobj
trailer <</Root 1 0 R>>
`;

test("previews the first page of a PDF", async () => {
  const [ann, ken] = [await account(url, "Ann"), await account(url, "Ken")];
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  const { page } = visitor;
  await composer(page).waitFor();
  await page
    .locator("[data-composer] input[type=file]")
    .setInputFiles([{ name: "案内.pdf", mimeType: "application/pdf", buffer: Buffer.from(PDF) }]);
  await sendMessage(page, "The plan");

  const shown = message(page, "The plan").getByRole("link", { name: "Open 案内.pdf" });
  const first = shown.locator("img");
  await expect
    .poll(() => first.evaluate((img: HTMLImageElement) => img.naturalWidth))
    .toBeGreaterThan(0);
  const opened = await page.request.get((await shown.getAttribute("href")) ?? "");
  expect(opened.headers()["content-type"]).toBe("application/pdf");
  expect(opened.headers()["content-disposition"]).toMatch(/^inline/);
  expect(visitor.consoleErrors).toEqual([]);
});

/** Sets up a user with a throttled connection and a recipient. */
async function slow(bytesPerSecond: number) {
  const [ann, ken] = [await account(url, "Ann"), await account(url, "Ken")];
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  const { page } = visitor;
  await composer(page).waitFor();
  const network = await page.context().newCDPSession(page);
  await network.send("Network.enable");
  const limit = async (uploadThroughput: number) => {
    const conditions = { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput };
    await network.send("Network.emulateNetworkConditions", conditions);
  };
  await limit(bytesPerSecond);
  return { ann, ken, roomId, visitor, page, limit };
}

/** Bytes per second at which the upload cannot finish before the test lifts the limit. */
const SLOW_NETWORK = 10_000;

const video = "花見 🌸.mp4";

/**
 * Attaches a 6 MB video. It is generated in the page, because transferring it there is slow too.
 */
async function addVideo(page: Page): Promise<void> {
  await page.locator("[data-composer] input[type=file]").evaluate((input, name) => {
    const chosen = new DataTransfer();
    chosen.items.add(new File([new Uint8Array(6_000_000)], name));
    (input as HTMLInputElement).files = chosen.files;
    input.dispatchEvent(new Event("change", { bubbles: true }));
  }, video);
}

async function sent(ken: Account, roomId: string): Promise<readonly string[]> {
  const { messages } = await ken.api.messages(roomId);
  return messages.map(({ content, files = [] }) => `${content}: ${files[0]?.name}`);
}

test("resumes an upload after a reload, and sends its message before the next ones", async () => {
  const { ken, roomId, page } = await slow(-1);
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const offsets: number[] = [];
  await page.route("**/uploads/*", async (route) => {
    const offset = Number(route.request().headers()["upload-offset"] ?? 0);
    if (offset > 0) {
      offsets.push(offset);
      await released;
    }
    await route.continue();
  });
  // If the service worker already controls the page, the route applies only after a navigation.
  await page.reload();
  await composer(page).waitFor();
  // The first request carries 60 % of the file, and the following ones are held back.
  await page.evaluate(() => {
    const { send } = XMLHttpRequest.prototype;
    XMLHttpRequest.prototype.send = function (body) {
      send.call(this, body instanceof Blob ? body.slice(0, body.size * 0.6) : body);
    };
  });
  await addVideo(page);
  await sendMessage(page, "From the park");
  await page.getByText("Sends when the upload finishes").waitFor();
  await expect.poll(() => percent(page)).toBeGreaterThan(50);
  await expect.poll(() => offsets).toEqual([3_600_000]);
  await sendMessage(page, "Second");
  await page.getByRole("list", { name: "Waiting to be sent" }).getByText("Second").waitFor();

  await page.reload();
  await page.getByText(video).waitFor();
  await expect.poll(() => percent(page)).toBeGreaterThan(30);
  await expect.poll(() => offsets).toEqual([3_600_000, 3_600_000]);
  await sendMessage(page, "Third");
  release();

  await message(page, "From the park").waitFor();
  await expect
    .poll(() => sent(ken, roomId))
    .toEqual([`From the park: ${video}`, "Second: undefined", "Third: undefined"]);
  await page.getByText("Sends when the upload finishes").waitFor({ state: "detached" });
  await expect.poll(() => textIn(composer(page))).toBe("");
});

test("sends a message once its files are uploaded, whichever room is open", async () => {
  const { ann, ken, roomId, page, limit } = await slow(SLOW_NETWORK);
  const other = await direct(ann, await account(url, "Mia"));
  await addVideo(page);
  await sendMessage(page, "From the park");
  await page.getByText("Sends when the upload finishes").waitFor();
  await page.getByRole("link", { name: /Mia/ }).click();
  await page.waitForURL(`**/r/${other.roomId}`);
  expect(await sent(ken, roomId)).toEqual([]);
  await limit(-1);

  await expect.poll(() => sent(ken, roomId)).toEqual([`From the park: ${video}`]);
  await page.goBack();
  await message(page, "From the park").waitFor();
  await expect.poll(() => textIn(composer(page))).toBe("");
});

async function percent(page: Page): Promise<number> {
  const text = await page.getByText(/^\d+% uploaded$/).textContent();
  return Number.parseInt(text ?? "", 10);
}
