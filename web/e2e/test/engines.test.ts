import { connect } from "node:net";
import { expect, inject, onTestFinished, test } from "vitest";
import { account, direct, PASSWORD, sendMany, stored } from "../src/accounts.js";
import { skipIfMissing } from "../src/executables.js";
import { KEYS } from "../src/network/engine.js";
import { Firefox } from "../src/network/firefox.js";
import { Host, splice } from "../src/network/host.js";
import { WebKit } from "../src/network/webkit.js";

const url = inject("url");
const COMPOSER = "main [data-composer] textarea";
const THREAD = "[data-part=panel]";

/** Creates a host that can reach only the server. */
async function isolatedHost(): Promise<Host> {
  const host = await Host.create();
  onTestFinished(() => host.close());
  const port = Number(new URL(url).port);
  const proxy = await host.listen(port);
  onTestFinished(() => void proxy.close());
  proxy.on("connection", (socket) => splice(socket, connect(port, "127.0.0.1")));
  return host;
}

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

test.for([
  ["webkit", WebKit],
  ["firefox", Firefox],
] as const)(
  "signs in, reads, sends a file, replies in a thread and searches in %s",
  async ([program, engine], context) => {
    skipIfMissing(context, program, "namespaces");
    const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
    const { roomId } = await direct(ken, ann);
    const history = Array.from({ length: 30 }, (_, index) => `Seed tray ${index + 1}`);
    await sendMany(url, ken, roomId, [...history, "Who has the **spade**?"]);
    await expect.poll(() => stored(ken, roomId)).toHaveLength(history.length + 1);
    await ann.api.markRead(roomId, history.length);
    const browser = await engine.launch(await isolatedHost());
    const fill = async (selector: string, keys: string) => {
      await browser.focus(selector);
      await browser.type(selector, keys);
    };

    await browser.goto(url);
    await browser.evaluate(preparePage);
    await fill("input[name=username]", ann.username);
    await fill("input[name=password]", PASSWORD + KEYS.enter);
    await fill(`nav a[href="/r/${roomId}"]`, KEYS.enter);
    await browser.find(COMPOSER); // The inbox shows the message too.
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
    await fill(`${THREAD} textarea`, `thanks${KEYS.enter}`);
    await browser.find(`${THREAD} article`, "thanks");
    await browser.focus(found);
    await fill("main button[aria-label=More]", KEYS.enter);
    await browser.type("[role=menu]", KEYS.escape);

    await expect.poll(async () => (await ann.api.search("spade")).messages).toHaveLength(1);
    await browser.press("nav button", "Search");
    await browser.type("input[type=search]", "spade");
    await browser.find("main mark", "spade");

    expect(await browser.evaluate(() => Reflect.get(window, "errors"))).toEqual([]);
  },
);
