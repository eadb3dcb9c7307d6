// Runs the seeded properties of the editor's five rules with real key presses.

import { sharedBrowser } from "../src/chromium.js";
import { buildEditorPage } from "../src/editor-page.js";
import { skipIfMissing } from "../src/executables.js";
import { Chromium } from "../src/network/chromium.js";
import { type Engine, KEYS } from "../src/network/engine.js";
import { Firefox } from "../src/network/firefox.js";
import { Host } from "../src/network/host.js";
import { expect, onTestFinished, test } from "../src/test.js";

/** The number of seeds for each property. EDITOR_RUNS=300 searches longer. */
const RUNS = Number(process.env["EDITOR_RUNS"] ?? 10);
const NOTATION: Readonly<Record<string, string>> = {
  "⏎": KEYS.enter,
  "\n": KEYS.shift + KEYS.enter,
  "⌫": KEYS.backspace,
  "⇥": KEYS.tab,
};

let pageUrl: string;

test.describe.configure({ timeout: 300_000 + 20_000 * RUNS });
test.beforeAll(async () => {
  pageUrl = await buildEditorPage();
});

/** Returns the failure of a property with one seed, if any. */
async function check(browser: Engine, name: string, seed: number): Promise<string[]> {
  const call = (step: string) => browser.evaluate<undefined, string | null>(`() => rules.${step}`);
  const typed: string[] = [];
  try {
    let keys = await call(`start(${JSON.stringify(name)}, ${seed})`);
    for (; keys !== null; keys = await call("resume()")) {
      typed.push(keys);
      await browser.sendKeys([...keys].map((key) => NOTATION[key] ?? key).join(""));
    }
    return [];
  } catch (error) {
    return [`${name}\nSeed ${seed}, after typing ${JSON.stringify(typed)}: ${error}`];
  }
}

async function expectRulesToHold(browser: Engine): Promise<void> {
  await browser.goto(pageUrl);
  const names = await browser.evaluate<undefined, string[]>("() => rules.prepare()");
  expect(new Set(names.map((name) => name[0]))).toEqual(new Set("12345"));
  const failures: string[] = [];
  for (const name of names) {
    for (let seed = 1; seed <= RUNS; seed++) {
      failures.push(...(await check(browser, name, seed)));
    }
  }
  expect(failures.length, failures.join("\n\n")).toBe(0);
}

test("the editor's five rules hold in chromium", async () => {
  await expectRulesToHold(new Chromium(await (await sharedBrowser()).newPage()));
});

test("the editor's five rules hold in firefox", async () => {
  skipIfMissing("firefox", "namespaces");
  const host = await Host.create();
  onTestFinished(() => host.close());
  await expectRulesToHold(await Firefox.launch(host));
});
