import type { Page } from "@playwright/test";
import { account } from "../src/accounts.js";
import { composer, sidebar, Visitor } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { createHolidayData } from "../src/holiday.js";
import { rows as inboxRows } from "../src/inbox.js";
import { KodamaServer } from "../src/server.js";
import { onTestFinished, test } from "../src/test.js";

const SAMPLES = 20;
const TARGET_MS = 100;
/** The pace of a fast user. */
const PAUSE_MS = 200;
const MESSAGES = "[role=log][aria-busy=false] article";

/** Returns the milliseconds from an input event to the end of the first frame in which `ready` matches. */
async function timeToPaint(
  page: Page,
  input: () => Promise<void>,
  ready = "body",
): Promise<number> {
  await page.waitForTimeout(PAUSE_MS);
  const probe = await page.evaluateHandle(
    (selector) => ({
      elapsed: new Promise<number>((resolve) => {
        const listening = new AbortController();
        const start = ({ timeStamp }: Event) => {
          listening.abort();
          const check = () =>
            document.querySelector(selector)
              ? setTimeout(() => resolve(performance.now() - timeStamp))
              : requestAnimationFrame(check);
          requestAnimationFrame(check);
        };
        for (const type of ["keydown", "click"]) {
          addEventListener(type, start, { capture: true, signal: listening.signal });
        }
      }),
    }),
    ready,
  );
  await input();
  return probe.evaluate(({ elapsed }) => elapsed);
}

async function row(what: string, measure: (sample: number) => Promise<number>) {
  const times: number[] = [];
  for (let sample = 0; sample < SAMPLES; sample++) {
    times.push(Math.round(await measure(sample)));
  }
  times.sort((a, b) => a - b);
  return {
    what,
    "median ms": times[SAMPLES / 2],
    "slowest ms": times.at(-1),
    [`of ${SAMPLES} over ${TARGET_MS} ms`]: times.filter((time) => time > TARGET_MS).length,
  };
}

test("time from input to paint with the holiday data", async () => {
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  const ann = await account(server.url, "Ann");
  const roomIds = (await createHolidayData(server.url, ann)).slice(0, 2);
  // Favorites keep their place in the sidebar.
  await ann.api.setSidebar({ rev: 0, sections: [], favorites: roomIds });
  const browser = await launchFullBrowser();
  onTestFinished(() => browser.close());
  const visitor = await Visitor.openIn(browser, server.url);
  const { page } = visitor;
  await visitor.openSignedIn(ann);
  await inboxRows(page).first().waitFor();
  await page.waitForLoadState("networkidle");
  const press = (key: string) => () => timeToPaint(page, () => page.keyboard.press(key));
  const open = (sample: number) => {
    const link = `a[href^="/r/${roomIds[sample % 2]}"]`;
    return timeToPaint(
      page,
      () => sidebar(page).locator(link).first().click(),
      `body:has(${link}[aria-current]) ${MESSAGES}`,
    );
  };

  await page.keyboard.press("j");
  const rows = [await row("E in the inbox", press("e")), await row("J in the inbox", press("j"))];
  await open(0);
  await open(1);
  rows.push(await row("a change to a visited room", open));
  await composer(page).focus();
  rows.push(await row("a letter in the composer", press("a")));
  // biome-ignore lint/suspicious/noConsole: the table is the result
  console.table(rows);
});
