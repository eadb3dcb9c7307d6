import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { account, direct, PASSWORD } from "../src/accounts.js";
import { composer, delivery, sendMessage } from "../src/browser.js";
import { launchWithProfile } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("signs in and chats in a browser that blocks cookies", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await direct(ann, await account(url, "Ken"));
  const profile = await mkdtemp(join(tmpdir(), "kodama-profile-"));
  await mkdir(join(profile, "Default"));
  // 2 means block, for cookies and all other site storage.
  const preferences = { profile: { default_content_setting_values: { cookies: 2 } } };
  await writeFile(join(profile, "Default/Preferences"), JSON.stringify(preferences));
  const context = await launchWithProfile(profile);
  try {
    const page = await context.newPage();
    await page.goto(`${url}/r/${roomId}`);
    const refused = await page.evaluate(() =>
      navigator.locks.request("any", () => "granted").catch(() => "refused"),
    );
    expect(refused).toBe("refused");

    await page.locator("input[name=username]").fill(ann.username);
    await page.locator("input[name=password]").fill(PASSWORD);
    await page.locator("button[type=submit]").click();
    await composer(page).waitFor();
    await sendMessage(page, "Without a cookie");
    await delivery(page, "Without a cookie", "acked").waitFor();
  } finally {
    await context.close();
    await rm(profile, { recursive: true, force: true });
  }
});
