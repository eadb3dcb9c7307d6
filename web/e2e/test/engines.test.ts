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
  const { backspace, enter, shift, up } = KEYS;
  const outline = (selector: string) =>
    browser.evaluate<undefined, string>(
      `() => (${outlineOf})(document.querySelector('${selector}'))`,
    );
  const lastMessage = async () => (await ken.api.messages(roomId)).messages.at(-1);

  await browser.focus(COMPOSER);
  await browser.type(COMPOSER, "**Bold**, `code` and *stars*");
  await browser.find(`${COMPOSER} em`, "stars");
  await browser.type(COMPOSER, `${backspace} for @Ke`);
  await browser.find("[role=option][aria-selected=true]", ken.username);
  await browser.type(COMPOSER, `${enter}in #${name.slice(0, -1)}`);
  await browser.find("[role=option][aria-selected=true]", name);
  await browser.type(COMPOSER, `${enter}today${shift}${enter}- rake${enter}hoe${enter}${enter}`);
  await browser.type(COMPOSER, `\`\`\`${enter}dig  *x*${enter}sow${enter}\`\`\`Done`);
  const shown = [
    `strong(Bold), code(code) and *stars* for chip(@Ken) in chip(#${name}) today`,
    "ul(li(rake)li(hoe))pre(dig  *x*\nsow)Done",
  ].join("");
  await expect.poll(() => outline(COMPOSER)).toBe(shown);

  await browser.type(COMPOSER, enter);
  const content = [
    `**Bold**, \`code\` and \\*stars\\* for @${ken.username} in [#${name}](${url}/r/${channel.roomId}) today`,
    ...["- rake", "- hoe", "```", "dig  *x*", "sow", "```", "Done"],
  ].join("\n");
  await expect.poll(lastMessage).toMatchObject({ content, mentions: [{ userId: ken.userId }] });
  await browser.find(`main[data-message-tools] article[data-seq="${(await lastMessage())?.seq}"]`);

  await browser.type(COMPOSER, up);
  await expect.poll(() => outline(EDIT)).toBe(shown);
  await browser.type(EDIT, ` _now_${enter}`);
  await expect.poll(lastMessage).toMatchObject({ content: `${content} _now_` });
}

test("writes and edits a formatted message in chromium", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ken, ann);
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await writeFormattedMessage(new Chromium(visitor.page), ann, ken, roomId);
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

    await expect.poll(async () => (await ann.api.search("spade")).messages).toHaveLength(1);
    await browser.press("nav button", "Search");
    await browser.type("dialog input[type=search]", "spade");
    await browser.press("dialog button", "Search messages");
    await browser.find("[data-row] mark", "spade");

    expect(await browser.evaluate(() => Reflect.get(window, "errors"))).toEqual([]);
  });
}
