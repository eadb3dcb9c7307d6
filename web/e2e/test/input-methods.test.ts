import { account, direct, stored } from "../src/accounts.js";
import {
  composer,
  delivery,
  message,
  sendMessage,
  storedMessage,
  textIn,
  Visitor,
} from "../src/browser.js";
import { navigateTo } from "../src/keyboard.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

/** The modifier bits of `Input.dispatchKeyEvent`. Windows reports AltGr as Ctrl and Alt. */
const CTRL = 2;
const ALT_GR = 3;
const SHIFT = 8;

/** Opens a conversation, with functions that send the events of an IME and a keyboard layout. */
async function conversation() {
  const ann = await account(url, "Ann");
  const peer = await account(url, "김민수");
  const { roomId } = await direct(ann, peer);
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  const { page } = visitor;
  const box = composer(page);
  await box.focus();
  const devtools = await page.context().newCDPSession(page);
  const press = (key: string, code: string, rest = {}) =>
    devtools.send("Input.dispatchKeyEvent", { type: "keyDown", key, code, ...rest });
  const pressInIme = (code: string) => press("Process", code, { windowsVirtualKeyCode: 229 });
  const compose = async (steps: readonly string[]) => {
    for (const text of steps) {
      await pressInIme("KeyA");
      const caret = { selectionStart: text.length, selectionEnd: text.length };
      await devtools.send("Input.imeSetComposition", { text, ...caret });
    }
  };
  const commit = async (text: string, code: string) => {
    await pressInIme(code);
    await devtools.send("Input.insertText", { text });
  };
  return { page, box, peer, press, compose, commit, stored: () => stored(ann, roomId) };
}

test("Enter only commits Chinese, but also sends Korean and Vietnamese", async () => {
  const { page, box, press, compose, commit, stored } = await conversation();
  await compose(["n", "ni", "ni h", "ni hao"]);
  await commit("你好", "Space");
  await compose(["o", "ok"]);
  await commit("ok", "Enter");
  await compose(["ㄇ", "ㄇㄚ", "嗎"]);
  await commit("嗎", "Enter");
  await press("Dead", "BracketLeft");
  await compose(["^"]);
  await commit("ê", "KeyE");
  await expect.poll(() => textIn(box)).toBe("你好ok嗎ê");
  await box.clear();

  for (const [text, steps] of [
    ["한", ["ㅎ", "하", "한"]],
    ["việt", ["v", "vi", "vie", "viê", "viêt", "việt"]],
  ] as const) {
    await compose(steps);
    // These IMEs commit the text and then pass the same key press on to the page.
    const timestamp = Date.now() / 1000;
    await commit(text, "Enter");
    await press("Enter", "Enter", { text: "\r", windowsVirtualKeyCode: 13, timestamp });
    await expect.poll(() => textIn(box)).toBe("");
    await delivery(page, text, "acked").waitFor();
  }
  expect(await stored()).toEqual(["한", "việt"]);
});

test("completes a mention from an unfinished Korean syllable", async () => {
  const { page, box, peer, compose } = await conversation();
  await page.keyboard.type("@김");
  await compose(["ㅁ", "미"]);
  await page.getByRole("option").filter({ hasText: peer.username }).click();
  await expect.poll(() => textIn(box)).toBe("@김민수 ");
});

test("shortcuts work on other keyboard layouts, and AltGr types letters", async () => {
  const { page, box, press } = await conversation();
  for (const [code, letter] of Object.entries({ KeyE: "ę", KeyQ: "@", KeyL: "ł" })) {
    // Chromium drops the character if the page cancels the keydown.
    await press(letter, code, { type: "rawKeyDown", modifiers: ALT_GR });
    await press(letter, code, { type: "char", text: letter });
  }
  await expect.poll(() => textIn(box)).toBe("ę@ł");

  await box.fill("مهم");
  await box.selectText();
  await press("ث", "KeyE", { modifiers: CTRL });
  await expect.poll(() => box.locator("code").textContent()).toBe("مهم");

  await box.clear();
  await sendMessage(page, "Bonjour");
  await storedMessage(page, "Bonjour").waitFor();
  await navigateTo(message(page, "Bonjour"));
  await page.locator("[data-react]").waitFor();
  await press("1", "Digit1", { modifiers: SHIFT }); // AZERTY
  await message(page, "Bonjour").getByRole("button", { pressed: true }).first().waitFor();

  await press("ㅏ", "KeyK", { modifiers: CTRL });
  await page.getByRole("dialog").waitFor();
});
