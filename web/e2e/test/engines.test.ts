import { type Account, account, direct, PASSWORD, sendMany, stored } from "../src/accounts.js";
import { Visitor } from "../src/browser.js";
import { outlineOf } from "../src/editor.js";
import { skipIfMissing } from "../src/executables.js";
import { Chromium } from "../src/network/chromium.js";
import { type Engine, KEYS } from "../src/network/engine.js";
import { Firefox } from "../src/network/firefox.js";
import { isolatedHost } from "../src/network/isolatedHost.js";
import { WebKit } from "../src/network/webkit.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const COMPOSER = "main [data-composer] .ProseMirror";
const EDIT = "main article .ProseMirror";
const THREAD = "[data-part=panel]";

/** Runs in the page. Records errors, and removes APIs that iOS 16.4 lacks. */
function preparePage(): void {
  const errors: string[] = [];
  Object.assign(window, { errors });
  addEventListener("error", ({ message }) => {
    // This notice depends on timing, and only means that a resize is reported in the next frame.
    if (!message.startsWith("ResizeObserver loop")) {
      errors.push(message);
    }
  });
  addEventListener("unhandledrejection", ({ reason }) => errors.push(String(reason)));
  addEventListener("securitypolicyviolation", (event) => errors.push(event.violatedDirective));
  Reflect.deleteProperty(AbortSignal, "any");
  Reflect.deleteProperty(Element.prototype, "checkVisibility");
  Reflect.deleteProperty(URL, "canParse");
}

/** Runs in the page. */
function attachFile(): void {
  const input = document.querySelector("main input[type=file]") as HTMLInputElement;
  const transfer = new DataTransfer();
  transfer.items.add(new File(["rake, hoe"], "tools.txt", { type: "text/plain" }));
  input.files = transfer.files;
  input.dispatchEvent(new Event("change", { bubbles: true }));
}

/** Writes, sends and edits a formatted message in the open direct room of Ann and Ken. */
async function writeFormattedMessage(browser: Engine, ann: Account, ken: Account, roomId: string) {
  const name = `shed-${ann.username.slice(-5)}`;
  const channel = await ann.api.createRoom({ roomType: "channel", name, memberIds: [] });
  const { enter, shift, up } = KEYS;
  const outline = (selector: string) =>
    browser.evaluate<undefined, string>(
      `() => (${outlineOf})(document.querySelector('${selector}'))`,
    );
  const lastMessage = async () => (await ken.api.messages(roomId)).messages.at(-1);

  await browser.focus(COMPOSER);
  await browser.type(COMPOSER, "**Bold**, `code` and *stars*");
  await browser.find(`${COMPOSER} em`, "stars");
  await browser.type(COMPOSER, " for @Ke");
  await browser.find("[role=option][aria-selected=true]", ken.username);
  await browser.type(COMPOSER, `${enter}in #${name.slice(0, -1)}`);
  await browser.find("[role=option][aria-selected=true]", name);
  await browser.type(COMPOSER, `${enter}today${shift}${enter}- rake${enter}hoe${enter}${enter}`);
  await browser.type(COMPOSER, `\`\`\`${enter}dig  *x*${enter}sow${enter}\`\`\`Done`);
  const shown = [
    `strong(Bold), code(code) and em(stars) for chip(@Ken) in chip(#${name}) today`,
    "- rake\n- hoe\n```\ndig  *x*\nsow\n```\nDone",
  ].join("\n");
  await expect.poll(() => outline(COMPOSER)).toBe(shown);

  await browser.type(COMPOSER, enter);
  const content = [
    `**Bold**, \`code\` and *stars* for @${ken.username} in [#${name}](${url}/r/${channel.roomId}) today`,
    ...["- rake", "- hoe", "```", "dig  *x*", "sow", "```", "Done"],
  ].join("\n");
  await expect.poll(lastMessage).toMatchObject({ content, mentions: [{ userId: ken.userId }] });
  await browser.find(`main[data-message-tools] article[data-seq="${(await lastMessage())?.seq}"]`);

  await browser.type(COMPOSER, up);
  await expect.poll(() => outline(EDIT)).toBe(shown);
  await browser.type(EDIT, ` _now_${enter}`);
  await expect.poll(lastMessage).toMatchObject({ content: `${content} _now_` });
}

/** Runs in the page. Firefox ignores the data of a constructed `ClipboardEvent`. */
function paste([text, html]: readonly [string, string]): void {
  const getData = (type: string) => (type === "text/html" ? html : text);
  const event = new Event("paste", { bubbles: true, cancelable: true });
  document.activeElement?.dispatchEvent(
    Object.assign(event, { clipboardData: { files: [], getData } }),
  );
}

/** Checks the editor's rules in the whole app. `editor-rules.test.ts` has their properties. */
async function keepWhatWasWritten(browser: Engine, ken: Account, roomId: string) {
  const { backspace, control, enter, shift, tab } = KEYS;
  const type = (keys: string) => browser.type(COMPOSER, keys.replaceAll("\n", shift + enter));
  const send = async (content: string, shown: string) => {
    await type(control + enter);
    await expect
      .poll(async () => (await ken.api.messages(roomId)).messages.at(-1)?.content)
      .toBe(content);
    const last = "[...document.querySelectorAll('main article [data-typed]')].at(-1)";
    await expect.poll(() => browser.evaluate(`() => (${outlineOf})(${last})`)).toBe(shown);
  };

  await browser.focus(COMPOSER);
  await browser.evaluate(paste, ["rm _a_\n  - b: c", ""]);
  await type(" d\n* * * e\n* * * f");
  await send("rm _a_\n  - b: c d\n* * * e\n* * * f", "rm em(a)\n  - b: c dul(li(* * e)li(* * f))");

  await type(`${control}bCI/CD x=${control}b ok @${ken.username}s${backspace}, `);
  await browser.evaluate(paste, ["月曜火曜 106", "<s>月曜</s>火曜 10<sup>6</sup>"]);
  await send(
    `\u2060**\u2060CI/CD x=\u2060**\u2060 ok @${ken.username}, ~~月曜~~火曜 10⁶`,
    "strong(CI/CD x=) ok @Ken, s(月曜)火曜 10⁶",
  );

  await type(`a | b\n-|-${enter}12${backspace}${tab}3${enter}${enter}* c${enter}${tab}d\ne`);
  await send(
    "a | b\n-|-\n| 1 | 3 |\n\n* c\n  * \u2064d\n    e",
    "table(tr(cell(a)cell(b))tr(cell(1)cell(3)))ul(li(cul(li(d\ne))))",
  );
}

test("writes and edits a formatted message in chromium", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ken, ann);
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  const browser = new Chromium(visitor.page);
  await writeFormattedMessage(browser, ann, ken, roomId);
  await keepWhatWasWritten(browser, ken, roomId);
  expect(visitor.consoleErrors).toEqual([]);
});

for (const [program, engine] of [
  ["webkit", WebKit],
  ["firefox", Firefox],
] as const) {
  test(`signs in, reads, sends a file, replies in a thread, formats a message and searches in ${program}`, async () => {
    skipIfMissing(program, "namespaces");
    const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
    const { roomId } = await direct(ken, ann);
    const history = Array.from({ length: 30 }, (_, index) => `Seed tray ${index + 1}`);
    await sendMany(url, ken, roomId, [...history, "Who has the **spade**?"]);
    await expect.poll(() => stored(ken, roomId)).toHaveLength(history.length + 1);
    await ann.api.markRead(roomId, history.length);
    const browser = await engine.launch(await isolatedHost(url));
    const fill = async (selector: string, keys: string) => {
      await browser.focus(selector);
      await browser.type(selector, keys);
    };

    await browser.goto(url);
    await browser.evaluate(preparePage);
    await fill("input[name=username]", ann.username);
    await fill("input[name=password]", PASSWORD + KEYS.enter);
    await fill(`nav a[href="/r/${roomId}"]`, KEYS.enter);
    await browser.find(COMPOSER);
    await browser.find("[role=log] article strong", "spade");

    await browser.evaluate(attachFile);
    await browser.find("main li", "tools.txt");
    await fill(COMPOSER, `not me${KEYS.enter}`);
    await expect
      .poll(async () => (await ken.api.messages(roomId)).messages.at(-1))
      .toMatchObject({ content: "not me", files: [{ name: "tools.txt" }] });
    await browser.find("[role=log] article", "tools.txt");

    await sendMany(url, ken, roomId, ["Found it"]);
    const found = `main[data-message-tools] article[data-seq="${history.length + 3}"]`;
    await browser.find(found);
    await fill(`main article[data-seq="${history.length + 2}"]`, KEYS.down);
    await browser.type(found, "t");
    await fill(`${THREAD} .ProseMirror`, `thanks${KEYS.enter}`);
    await browser.find(`${THREAD} article`, "thanks");
    await browser.focus(found);
    await fill("main button[aria-label=More]", KEYS.enter);
    await browser.type("[role=menu]", KEYS.escape);

    await writeFormattedMessage(browser, ann, ken, roomId);
    await keepWhatWasWritten(browser, ken, roomId);

    await expect.poll(async () => (await ann.api.search("spade")).messages).toHaveLength(1);
    await browser.press("nav button", "Search");
    await browser.type("dialog input[type=search]", "spade");
    await browser.press("dialog button", "Search messages");
    await browser.find("[data-row] mark", "spade");

    expect(await browser.evaluate(() => Reflect.get(window, "errors"))).toEqual([]);
  });
}
