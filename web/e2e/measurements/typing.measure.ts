import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import { composer, Visitor } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { asEditor, type EditorKind, outlineOf, preferEditor } from "../src/editor.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const url = sharedServer.url;
const LENGTH = 4_000;
const WARM_UP_KEYS = 20;
const PROSE = "The seedlings go into the north bed after the last frost, and we water them daily. ";
const CODE =
  "[12:04] WARN (pool_1) a[i] = *p * 2; f(__x__) | ~/a_b > c:\\d {k: <v>} http://h/?q=1 ";

/** The line that each draft repeats, and the keys that are typed at its end. */
function samples(colleague: Account, channelId: string) {
  const chips = `@${colleague.username} in [#garden](${url}/r/${channelId})`;
  const formatted = `- **Sow** the \`peas\`\n- *Water* them\n\nAsk ${chips} today.\n\n`;
  return [
    { text: "one paragraph", unit: PROSE, keys: PROSE },
    { text: "formatted, with chips", unit: formatted, keys: PROSE },
    { text: "formatted, typing symbols", unit: formatted, keys: CODE },
    {
      text: "one list",
      unit: "- **Sow** the peas in the north bed after the last frost\n",
      keys: PROSE,
    },
    {
      text: "pinned delimiters",
      start: "月\u2060~~\u2060曜\u2060~~\u2060火\n",
      unit: formatted,
      keys: PROSE,
    },
    { text: "log lines", unit: `${CODE}\n`, keys: CODE },
    { text: "log in one paragraph", unit: CODE, keys: CODE },
    { text: "code block", start: "```\n", unit: `${CODE}\n`, end: "\n```", keys: CODE },
  ];
}

/** Returns the main thread's CPU time for each key, including the following frame, in milliseconds. */
async function typeKeys(page: Page, keys: string): Promise<number[]> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const cpuMs = async () => {
    await page.evaluate(() => new Promise((next) => requestAnimationFrame(() => setTimeout(next))));
    const { metrics } = await devtools.send("Performance.getMetrics");
    return 1_000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN);
  };
  const costs: number[] = [];
  let before = await cpuMs();
  for (const key of keys) {
    await page.keyboard.type(key);
    const after = await cpuMs();
    costs.push(after - before);
    before = after;
  }
  return costs;
}

test("cost of a key press in a long message", async () => {
  test.setTimeout(900_000);
  const browser = await launchFullBrowser();
  onTestFinished(() => browser.close());
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const memberIds = [ken.userId];
  const channel = await ann.api.createRoom({ roomType: "channel", name: "garden", memberIds });
  const rows = [];
  for (const { text, start = "", unit, end = "", keys } of samples(ken, channel.roomId)) {
    for (const editor of ["rich text", "plain text"] satisfies EditorKind[]) {
      const { roomId } = await ann.api.createRoom({ roomType: "group", name: text, memberIds });
      const body = unit.repeat(Math.ceil(LENGTH / unit.length)).trimEnd();
      await ann.api.drafts.save({ roomId, rev: 0, content: start + body + end });
      const visitor = await Visitor.openIn(browser, url);
      const { page } = visitor;
      await preferEditor(page, editor);
      await visitor.openSignedIn(ann, `/r/${roomId}`);
      const box = asEditor(composer(page), editor);
      const shownLength = async () => (await box.evaluate(outlineOf)).length;
      await expect.poll(shownLength, { timeout: 60_000 }).toBeGreaterThan(LENGTH / 2);
      await box.press("Control+End");

      await typeKeys(page, PROSE.slice(0, WARM_UP_KEYS));
      const before = await shownLength();
      const costs = (await typeKeys(page, keys)).sort((a, b) => a - b);
      expect(await shownLength()).toBeGreaterThanOrEqual(before + keys.length / 2);
      const percentile = (share: number) =>
        costs[Math.floor(share * (costs.length - 1))]?.toFixed(1);
      rows.push({
        text,
        editor,
        "median ms": percentile(0.5),
        "p95 ms": percentile(0.95),
        "max ms": percentile(1),
      });
      await page.context().close();
    }
  }
  // biome-ignore lint/suspicious/noConsole: the table is the result
  console.table(rows);
});
