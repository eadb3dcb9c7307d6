import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import { composer, message, sendMessage, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const url = sharedServer.url;

async function openRoom(): Promise<Page> {
  const [ann, ken] = [await account(url, "Ann"), await account(url, "Ken")];
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  // The composer takes the focus after it has installed its drop listener.
  await composer(visitor.page).and(visitor.page.locator(":focus")).waitFor();
  onTestFinished(() => expect(visitor.consoleErrors).toEqual([]));
  return visitor.page;
}

const chooser = (page: Page) => page.locator("[data-composer] input[type=file]");

async function send(page: Page, files: Record<string, Buffer>): Promise<Locator> {
  await chooser(page).setInputFiles(
    Object.entries(files).map(([name, buffer]) => ({ name, mimeType: "", buffer })),
  );
  await sendMessage(page, "Attached");
  return message(page, "Attached");
}

/** Returns a silent WAV file with 8,000 one-byte samples a second. */
function wav(seconds: number): Buffer {
  const file = Buffer.alloc(44 + seconds * 8000, 128);
  file.write("RIFF....WAVEfmt ");
  file.writeUInt32LE(file.length - 8, 4);
  file.write("1000000001000100401f0000401f00000100080064617461", 16, "hex");
  file.writeUInt32LE(file.length - 44, 40);
  return file;
}

test("files that the browser cannot show have a name, a size and a download", async () => {
  const page = await openRoom();
  const png = await page.screenshot({ clip: { x: 0, y: 0, width: 200, height: 200 } });
  let requests = 0;
  await page.route("**/files/links", (route) => (requests++ ? route.continue() : route.abort()));
  const files = {
    "clip.avi": Buffer.from("RIFF\x10\0\0\0AVI LIST\0\0\0\0"),
    "broken.png": png.subarray(0, 41),
    "logo.svg": Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'),
    ".env.example": Buffer.alloc(0),
  };
  const sent = await send(page, files);

  await sent.getByText("Cannot be played here").waitFor();
  await expect(sent.locator("video")).toBeHidden();
  for (const [name, { length }] of Object.entries(files)) {
    const card = sent.getByRole("link", { name: `Download ${name}` });
    await card.getByText(`${length} bytes`).waitFor();
    const [download] = await Promise.all([page.waitForEvent("download"), card.click()]);
    expect(await download.failure()).toBeNull();
  }
});

test("a player seeks and continues after its URL has expired", async () => {
  const page = await openRoom();
  const audio = wav(600);
  let generation = 1;
  await page.route("**/files/links", async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace("?key=", `?generation=${generation}&key=`);
    await route.fulfill({ response, body });
  });
  // Short ranges keep the browser from buffering the whole file.
  await page.route(/\?generation=/, (route) => {
    const request = route.request();
    const from = Number(/\d+/.exec(request.headers()["range"] ?? "")?.[0] ?? 0);
    if (from > 3_500_000 && from < 4_500_000) {
      generation = 2; // The first URL expires at the seek.
    }
    if (!request.url().includes(`generation=${generation}`)) {
      return route.fulfill({ status: 403 });
    }
    const body = audio.subarray(from, from + 262_144);
    const headers = { "Content-Range": `bytes ${from}-${from + body.length - 1}/${audio.length}` };
    return route.fulfill({ status: 206, contentType: "audio/wav", headers, body });
  });
  const player = (await send(page, { "talk.wav": audio })).locator("audio");
  await page.getByTestId("delivery").and(page.locator(":not([data-delivery=queued])")).waitFor();
  await page.reload(); // The stored message replaces the pending one.
  await expect.poll(() => player.evaluate((media: HTMLAudioElement) => media.duration)).toBe(600);

  await player.evaluate((media: HTMLAudioElement) => {
    media.currentTime = 500;
    media.play().catch(() => undefined);
  });

  await expect.poll(() => player.getAttribute("src")).toContain("generation=2");
  await expect
    .poll(() => player.evaluate((media: HTMLAudioElement) => media.currentTime))
    .toBeGreaterThan(500.1);
});

test("a folder and a deleted file are left out with an error", async () => {
  const page = await openRoom();
  const folder = await mkdtemp(join(tmpdir(), "kodama-folder-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  // Notices disappear after a few seconds, so they are recorded.
  const notices = await page.evaluateHandle(() => {
    const texts = new Set<string | null>();
    new MutationObserver(() => {
      for (const notice of document.querySelectorAll("[role=status]")) {
        texts.add(notice.textContent);
      }
    }).observe(document.body, { childList: true, subtree: true });
    return texts;
  });
  const shown = () => notices.evaluate((texts) => [...texts].join());

  const devTools = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await devTools.send("Input.dispatchDragEvent", { type, x: 800, y: 400, data });
  }
  await expect
    .poll(shown)
    .toMatch(/“kodama-folder-\w+” was skipped: it is a folder or cannot be read/);

  const path = join(folder, "gone.txt");
  await writeFile(path, "soon deleted");
  await page.route("**/files?name=*", (route) => route.abort());
  await chooser(page).setInputFiles(path);
  await sendMessage(page, "Still sent");
  await page.getByText("Sends when the upload finishes").waitFor();
  await rm(path);

  await expect.poll(shown).toContain("“gone.txt” was skipped: it is a folder or cannot be read");
  await message(page, "Still sent").waitFor();
});
