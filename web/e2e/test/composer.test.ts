import { account, direct, stored } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  composer,
  delivery,
  messages,
  sendMessage,
  sidebar,
  signOut,
  textIn,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

/** Opens a conversation and provides access to its stored messages. */
async function conversation() {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await composer(visitor.page).waitFor();
  return { ann, visitor, page: visitor.page, stored: () => stored(ann, roomId) };
}

test("does not send on the Enter that commits an IME composition, but on the next", async () => {
  const { page, stored } = await conversation();
  await composer(page).focus();
  await composer(page).evaluate((area) => {
    area.addEventListener("keydown", (event) => {
      const { key, isComposing } = event as KeyboardEvent;
      area.dataset["keys"] = `${area.dataset["keys"] ?? ""} ${key}:${isComposing}`;
    });
  });
  const devtools = await page.context().newCDPSession(page);

  await devtools.send("Input.imeSetComposition", {
    text: "日本語",
    selectionStart: 3,
    selectionEnd: 3,
  });
  // Only the raw key event, because the IME consumes the character.
  const enter = { key: "Enter", code: "Enter", windowsVirtualKeyCode: 13 };
  await devtools.send("Input.dispatchKeyEvent", { type: "rawKeyDown", ...enter });
  await devtools.send("Input.dispatchKeyEvent", { type: "keyUp", ...enter });
  await devtools.send("Input.insertText", { text: "日本語" });

  await expect.poll(() => composer(page).getAttribute("data-keys")).toContain("Enter:true");
  await expect.poll(() => textIn(composer(page))).toBe("日本語");
  await expect(messages(page)).toHaveCount(0);

  await page.keyboard.type("です");
  // Wait until the next press no longer counts as part of the composition.
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 60)));
  await page.keyboard.press("Enter");

  await delivery(page, "日本語です", "acked").waitFor();
  await expect.poll(() => textIn(composer(page))).toBe("");
  expect(await stored()).toEqual(["日本語です"]);
});

test("renders HTML in a message as text", async () => {
  const { page } = await conversation();

  await sendMessage(
    page,
    "<img src=x onerror=\"document.title='owned'\"> **bold** [x](javascript:alert(1))",
  );

  await delivery(page, "<img", "acked").waitFor();
  await expect(messages(page).locator("img")).toHaveCount(0);
  await expect(messages(page).locator("a")).toHaveCount(0);
  await expect.poll(() => messages(page).locator("strong").textContent()).toBe("bold");
  expect(await page.title()).not.toBe("owned");
});

test("keeps a draft across a reload", async () => {
  const { page } = await conversation();

  await composer(page).fill("まだ書きかけ");
  await page.reload();

  await composer(page).waitFor();
  await expect.poll(() => textIn(composer(page))).toBe("まだ書きかけ");
  await page.goto("/");
  await sidebar(page)
    .getByRole("link", { name: "Ken" })
    .getByRole("img", { name: "Draft" })
    .waitFor();
});

test("continues a draft with its option, poll and file on another device", async () => {
  const { ann, page, stored } = await conversation();
  await composer(page).fill("Closed on Friday");
  await chooseFromMenu(page, "Message options", "Ask for confirmation");
  await page
    .locator("[data-composer] input[type=file]")
    .setInputFiles({ name: "plan.txt", mimeType: "text/plain", buffer: Buffer.from("plan") });
  await chooseFromMenu(page, "Message options", "Create a poll");
  await page.getByLabel("Option 1").fill("Fine");
  await page.locator("[data-composer] li [role=status]", { hasNotText: "%" }).waitFor();
  await page.reload();

  const other = await Visitor.open(url);
  await other.openSignedIn(ann, new URL(page.url()).pathname);
  await button(other.page, "Remove plan.txt").waitFor();
  await button(other.page, "Discard the poll").click();
  await expect(other.page.getByLabel("Ask for confirmation")).toBeChecked();
  await composer(other.page).press("Enter");

  await messages(page).getByText("plan").first().waitFor();
  await button(page, "Remove plan.txt").waitFor({ state: "detached" });
  await expect.poll(() => textIn(composer(page))).toBe("");
  expect(await stored()).toEqual(["Closed on Friday"]);
});

test("keeps a long draft in one tab while another sends a short message", async () => {
  const { visitor, page: long, stored } = await conversation();
  const path = new URL(long.url()).pathname;
  const before = await visitor.tab(path);
  await composer(before).waitFor();
  await composer(long).fill("A long draft, of which much is written already");
  const after = await visitor.tab(path);
  await composer(after).waitFor();

  // Send from a tab that was already open, and from one that was offered the draft.
  for (const [short, text] of [
    [before, "ok"],
    [after, "sure"],
  ] as const) {
    await composer(short).fill("");
    await composer(short).pressSequentially(text);
    await composer(short).press("Enter");
    await delivery(short, text, "acked").waitFor();
    await expect.poll(() => textIn(composer(short))).toBe("");
  }

  await expect.poll(() => textIn(composer(long))).toMatch(/^A long draft/);
  await long.reload();
  await composer(long).waitFor();
  await expect.poll(() => textIn(composer(long))).toMatch(/^A long draft/);
  // After its tab closes, the next tab gets the draft.
  await long.close();
  const next = await visitor.tab(path);
  await composer(next).waitFor();
  await expect.poll(() => textIn(composer(next))).toMatch(/^A long draft/);
  expect(await stored()).toEqual(["ok", "sure"]);
});

test("clears a draft in one tab when another tab sends it", async () => {
  const { visitor, page: writing, stored } = await conversation();
  await composer(writing).fill("On my way");
  const offered = await visitor.tab(new URL(writing.url()).pathname);
  await composer(offered).waitFor();
  await expect.poll(() => textIn(composer(offered))).toBe("On my way");

  // The offered draft follows further typing.
  await composer(writing).fill("On my way home");
  await expect.poll(() => textIn(composer(offered))).toBe("On my way home");
  await composer(offered).press("Enter");
  await delivery(offered, "On my way home", "acked").waitFor();
  await expect.poll(() => textIn(composer(writing))).toBe("");
  await composer(writing).press("Enter");

  // The same works in the other direction.
  await composer(writing).fill("Soon there");
  await writing.reload();
  await offered.reload();
  await composer(offered).waitFor();
  await expect.poll(() => textIn(composer(offered))).toBe("Soon there");
  await composer(writing).press("Enter");
  await delivery(writing, "Soon there", "acked").waitFor();
  await expect.poll(() => textIn(composer(offered))).toBe("");

  expect(await stored()).toEqual(["On my way home", "Soon there"]);
});

test("leaves no drafts behind after signing out", async () => {
  const { visitor, page } = await conversation();
  const other = await visitor.tab(new URL(page.url()).pathname);
  await composer(other).waitFor();
  await composer(page).fill("For nobody else");
  await composer(other).fill("And neither is this");

  await signOut(page);
  await Promise.all([page, other].map((tab) => tab.locator("input[name=password]").waitFor()));

  for (const tab of [page, other]) {
    const stored = await tab.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
    expect(stored).not.toMatch(/For nobody|And neither/);
  }
});
