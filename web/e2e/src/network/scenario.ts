import type { Page } from "@playwright/test";
import { type Account, account, direct } from "../accounts.js";
import { openCaller } from "../calls.js";
import { closeBrowser } from "../chromium.js";
import { expect, onTestFinished } from "../test.js";
import { launchChromium } from "./browsers.js";
import type { Host } from "./host.js";
import { Network } from "./network.js";

/** Creates a network that lasts for the current test, and two users with a direct room. */
export async function callScenario(url: string) {
  const network = await Network.create();
  onTestFinished(() => network.close());
  await network.publish(url);
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);

  /** Opens the room in a new Chromium. The test fails if a script throws an uncaught error. */
  async function open(user: Account, host: Host): Promise<Page> {
    const browser = await launchChromium(host);
    onTestFinished(() => closeBrowser(browser));
    const { page } = await openCaller(browser, url, user, roomId);
    onTestFinished(async () => expect(await page.pageErrors()).toEqual([]));
    return page;
  }

  return { network, ann, ken, roomId, open };
}
