import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { type Account, account, stored } from "../src/accounts.js";
import { chooseForMessage, composer } from "../src/browser.js";
import { Desktop } from "../src/desktop/desktop.js";
import { InputMethod, type InputMethodName, startFcitx } from "../src/desktop/input-method.js";
import { asEditor, type EditorKind, outlineOf, preferEditor } from "../src/editor.js";
import { skipIfMissing } from "../src/executables.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const url = sharedServer.url;
const EDITORS: EditorKind[] = ["rich text", "plain text"];
let desktop: Desktop;

function useDesktopWith(name: InputMethodName): void {
  skipIfMissing("namespaces", "desktop", "fcitx");
  test.beforeAll(async () => {
    desktop = await Desktop.create(url);
    await startFcitx(desktop, name);
  });
  test.afterAll(() => desktop?.close());
}

/** Creates a group with one message, and a signed-in window that has not loaded the app yet. */
async function prepare(kind: EditorKind) {
  const [ann, tanaka, kim] = await Promise.all([
    account(url, "Ann"),
    account(url, "田中"),
    account(url, "김민수"),
  ]);
  await tanaka.api.updateMe({ reading: "たなか" });
  const memberIds = [tanaka.userId, kim.userId];
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Garden", memberIds });
  await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "Plan:" });
  const visitor = await desktop.openBrowser();
  const { page } = visitor;
  onTestFinished(() => expect(visitor.consoleErrors).toEqual([]));
  await preferEditor(page, kind);
  await visitor.storeSession(ann);
  /** Waits until the server has stored exactly these messages after the first one. */
  const expectSent = (...contents: string[]) =>
    expect.poll(async () => (await stored(ann, roomId)).slice(1)).toEqual(contents);
  return { ann, tanaka, kim, roomId, page, expectSent };
}

/** Opens the group with the focus in its composer. `page.keyboard` bypasses the input method. */
async function open(kind: EditorKind = "rich text") {
  const prepared = await prepare(kind);
  const { page, roomId } = prepared;
  await page.goto(`/r/${roomId}`);
  const box = asEditor(composer(page), kind);
  await box.focus();
  const mention = async (user: Account) => {
    await page.keyboard.type(`@${user.displayName}`);
    await suggestion(page, user).click();
  };
  return { ...prepared, box, mention, ime: await InputMethod.attach(desktop, page) };
}

function suggestion(page: Page, { username }: Account): Locator {
  return page.getByRole("option").filter({ hasText: username });
}

function expectShown(input: Locator, outline: string): Promise<void> {
  return expect.poll(() => input.evaluate(outlineOf)).toBe(outline);
}

/** Delays the page's matching requests until the returned function is called. */
async function hold(page: Page, matches: (url: URL) => boolean): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(matches, (route) => released.then(() => route.continue()));
  return release;
}

/** Types, converts and confirms one word. */
async function writeNihongo(ime: InputMethod): Promise<void> {
  await ime.type("nihongo", "にほんご");
  await ime.press("space", "日本語");
  await ime.press("Return", null);
}

test.describe("Japanese input with Mozc", { tag: "@long" }, () => {
  useDesktopWith("mozc");

  for (const kind of EDITORS) {
    test.describe(`in the ${kind} editor`, () => {
      test("Space selects a candidate, Enter confirms it, and the next Enter sends", async () => {
        const { box, ime, expectSent } = await open(kind);
        await writeNihongo(ime);
        await ime.type("kisha", "きしゃ");
        await ime.nextCandidate();
        const second = await ime.nextCandidate();
        const third = await ime.nextCandidate();
        await ime.press("Up", second);
        await ime.press("Down", third);
        // Typing confirms the candidate and starts the next composition with the same key press.
        await ime.type("desu", "です");
        await ime.press("Return", null);
        await expectShown(box, `日本語${third}です`);

        await desktop.press("Return");
        await expectSent(`日本語${third}です`);
        await expectShown(box, "");
      });

      test("sends one short message after another", async () => {
        const { box, ime, expectSent } = await open(kind);
        await ime.type("hai\r\r", null);
        await expectSent("はい");
        await expectShown(box, "");
        await ime.type("nihongo desu", "です");
        await desktop.press("Return", "Return");
        await expectSent("はい", "日本語です");
      });

      test("Esc cancels the composition and leaves the thread open", async () => {
        const { ann, page, roomId } = await prepare(kind);
        await page.goto(`/r/${roomId}/thread/1`);
        const thread = page.getByRole("complementary", { name: "Thread" });
        const reply = asEditor(thread.getByRole("textbox", { name: "Reply" }), kind);
        await reply.focus();
        const ime = await InputMethod.attach(desktop, page);
        await ime.type("nihongo ", "日本語");
        await ime.press("Escape", "にほんご");
        await ime.press("Escape", null);
        await expectShown(reply, "");

        await ime.type("hai", "はい");
        await desktop.press("Return", "Return");
        await expect
          .poll(async () => (await ann.api.messages(roomId)).messages.at(-1))
          .toMatchObject({ content: "はい", threadSeq: 1 });
        await desktop.press("Escape");
        await thread.waitFor({ state: "detached" });
      });

      test("Esc cancels the composition and not the edit of a message", async () => {
        const { ann, page, roomId, ime } = await open(kind);
        await chooseForMessage(page, "Plan:", "Edit");
        const edit = asEditor(page.getByRole("textbox", { name: "Edit the message" }), kind);
        await edit.and(page.locator(":focus")).waitFor();
        await ime.type("machigai", "まちがい");
        await ime.press("Escape", null);
        await writeNihongo(ime);
        await expectShown(edit, "Plan:日本語");

        await desktop.press("Return");
        await expect.poll(() => stored(ann, roomId)).toEqual(["Plan:日本語"]);
      });

      test("completes a mention of a Japanese name", async () => {
        const { page, ime, tanaka, expectSent } = await open(kind);
        await ime.type("@tanaka", "＠たなか");
        await ime.press("space", "＠田中");
        await ime.press("Return", null);
        await suggestion(page, tanaka).waitFor();
        await ime.pass("Return");
        await ime.type("sann", "さん");
        await desktop.press("Return", "Return");
        await expectSent(`@${tanaka.username} さん`);
      });

      test("a click on a suggestion replaces the unconfirmed name", async () => {
        const { page, ime, tanaka, expectSent } = await open(kind);
        await ime.type("@tanaka", "＠たなか");
        await suggestion(page, tanaka).click();
        await ime.type("sann", "さん");
        await desktop.press("Return", "Return");
        await expectSent(`@${tanaka.username} さん`);
      });

      test("keeps both texts if another device's draft arrives during a composition", async () => {
        const { ann, page, roomId, box, ime, expectSent } = await open(kind);
        const releaseSaves = await hold(page, ({ pathname }) => pathname.endsWith("/drafts"));
        await ime.type("hai\rnihongo", "にほんご");
        await ann.api.drafts.save({ roomId, rev: 0, content: "From the phone", confirm: true });
        releaseSaves();
        await page.getByLabel("Ask for confirmation").waitFor(); // The draft has arrived.

        await ime.press("space", "日本語");
        await ime.press("Return", null);
        await expectShown(box, "From the phone\nはい日本語");
        await desktop.press("Return");
        await expectSent("From the phone\nはい日本語");
      });

      test("keeps the composition if another device replaces the saved draft", async () => {
        const { ann, page, roomId, box, ime, expectSent } = await open(kind);
        const savedDraft = async () => (await ann.api.drafts.list()).drafts[0];
        await ime.type("nihongo", "にほんご");
        await expect.poll(savedDraft).toMatchObject({ content: "にほんご" });
        const rev = (await savedDraft())?.rev ?? 0;
        await ann.api.drafts.save({ roomId, rev, content: "From the phone", confirm: true });
        await page.getByLabel("Ask for confirmation").waitFor();

        await ime.press("space", "日本語");
        await ime.press("Return", null);
        await expectShown(box, "From the phone\n日本語");
        await desktop.press("Return");
        await expectSent("From the phone\n日本語");
      });
    });
  }

  test("composes directly before, between and after mention chips", async () => {
    const { page, box, ime, mention, tanaka, kim, expectSent } = await open();
    await mention(tanaka);
    await page.keyboard.press("Backspace");
    await ime.type("sann\r", null);
    await expectShown(box, "chip(@田中)さん");
    await desktop.press("BackSpace", "BackSpace");
    await expectShown(box, "chip(@田中)");

    await page.keyboard.type(" ");
    await mention(kim);
    await ime.pass("BackSpace", "Left");
    await ime.type("machigai", "まちがい");
    await ime.press("Escape", null);
    await expectShown(box, "chip(@田中) chip(@김민수)");
    await ime.pass("shift+Left"); // The composition replaces the space.
    await ime.type("to", "と");
    await ime.press("Return", null);
    await ime.pass("Home");
    await writeNihongo(ime);
    await ime.pass("End");
    await ime.type("he", "へ");
    await ime.press("Return", null);
    await expectShown(box, "日本語chip(@田中)とchip(@김민수)へ");

    await desktop.press("Return");
    await expectSent(`日本語@${tanaka.username}と@${kim.username}へ`);
  });

  for (const { place, keys, shown, sent } of [
    {
      place: "in a list item",
      keys: "- one\n",
      shown: "- one\n- 日本語",
      sent: "- one\n- 日本語",
    },
    {
      place: "in a code block",
      keys: "```\n",
      shown: "```\n日本語\n```",
      sent: "```\n日本語\n```",
    },
    {
      place: "on a later line of a code block",
      keys: "```\none\n",
      shown: "```\none\n日本語\n```",
      sent: "```\none\n日本語\n```",
    },
    {
      place: "after bold text",
      keys: "**one**",
      shown: "strong(one)日本語",
      sent: "**one**日本語",
    },
    { place: "after inline code", keys: "`one`", shown: "code(one)日本語", sent: "`one`日本語" },
  ]) {
    test(`composes ${place}`, async () => {
      const { page, box, ime, expectSent } = await open();
      await page.keyboard.type(keys);
      await ime.type("machigai", "まちがい");
      await ime.press("Escape", null);
      await writeNihongo(ime);
      await expectShown(box, shown);

      await desktop.press("ctrl+Return");
      await expectSent(sent);
    });
  }

  test("composes bold text after Ctrl+B, and plain text after another", async () => {
    const { box, ime, expectSent } = await open();
    await ime.pass("ctrl+b");
    await writeNihongo(ime);
    await ime.pass("ctrl+b");
    await ime.type("desu", "です");
    await ime.press("Return", null);
    await expectShown(box, "strong(日本語)です");

    await desktop.press("Return");
    await expectSent("**日本語**です");
  });

  test("replaces the text area with the editor only after a composition", async () => {
    const { page, roomId, expectSent } = await prepare("rich text");
    await page.clock.install();
    const isEditor = ({ pathname }: URL) => /\/RichField[^/]*\.js$/.test(pathname);
    const releaseEditor = await hold(page, isEditor);
    const requested = page.waitForRequest((request) => isEditor(new URL(request.url())));
    await page.goto(`/r/${roomId}`);
    const area = page.locator("textarea[data-provisional]");
    await area.focus();
    const ime = await InputMethod.attach(desktop, page);
    await ime.type("hai\rnihongo", "にほんご");

    releaseEditor();
    await page.evaluate(`import("${(await requested).url()}").then(() => {})`);
    await page.clock.runFor(10_000); // Longer than any pause that allows the replacement.
    await ime.press("space", "日本語");
    await expectShown(area, "はい日本語");

    await ime.press("Return", null);
    const editor = asEditor(composer(page));
    await expectShown(editor, "はい日本語");
    await ime.type("desu", "です");
    await desktop.press("Return", "Return");
    await expectSent("はい日本語です");
  });
});

test.describe("Korean input with Hangul", { tag: "@long" }, () => {
  useDesktopWith("hangul");

  for (const kind of EDITORS) {
    test.describe(`in the ${kind} editor`, () => {
      test("builds syllables, and Backspace removes one letter of a syllable", async () => {
        const { box, ime, expectSent } = await open(kind);
        await ime.type("gksrmf", "글");
        await ime.press("BackSpace", "그");
        await ime.press("BackSpace", "ㄱ");
        await ime.press("BackSpace", null);
        await expectShown(box, "한");
        // The vowel takes the final consonant of 국 into the next syllable.
        await ime.type("rnr", "국");
        await ime.type("k", "가");
        await ime.type(" ", null);
        await expectShown(box, "한구가 ");

        await desktop.press("Return");
        await expectSent("한구가");
      });

      test("Enter during a composition sends the last syllable exactly once", async () => {
        const { box, ime, expectSent } = await open(kind);
        await ime.type("dkssud", "녕");
        await ime.press("Return", null);
        await expectSent("안녕");
        await expectShown(box, "");

        await ime.type("sp\r", null);
        await expectSent("안녕", "네");
        // Fcitx passes on this Enter with the timestamp of the first one.
        await ime.type("gksrmf\r", null);
        await expectSent("안녕", "네", "한글");
        await expectShown(box, "");
      });

      test("Enter completes a mention whose last syllable is unconfirmed", async () => {
        const { page, ime, kim, expectSent } = await open(kind);
        await ime.type("@rlaals", "민");
        await suggestion(page, kim).waitFor();
        await ime.pass("Return");
        await ime.type("sla\r", null);
        await expectSent(`@${kim.username} 님`);
      });
    });
  }

  test("composes directly before and after a mention chip", async () => {
    const { page, box, ime, mention, kim, expectSent } = await open();
    await mention(kim);
    await page.keyboard.press("Backspace");
    await ime.type("slaRp", "께");
    await ime.pass("Home");
    await ime.type("dnfl", "리");
    await expectShown(box, "우리chip(@김민수)님께");

    await ime.press("Return", null);
    await expectSent(`우리@${kim.username}님께`);
  });

  test("Enter during a composition continues a list and a code block", async () => {
    const { box, ime, expectSent } = await open();
    for (const [keys, shown] of [
      ["- gksk\r", "- 하나\n- "],
      ["enf\r\r```\r", "- 하나\n- 둘\n```\n\n```"],
      ["tpt\r", "- 하나\n- 둘\n```\n셋\n\n```"],
    ] as const) {
      await ime.type(keys, null);
      await expectShown(box, shown);
    }
    await ime.type("spt", "넷");

    await ime.press("ctrl+Return", null);
    await expectSent("- 하나\n- 둘\n```\n셋\n넷\n```");
  });
});
