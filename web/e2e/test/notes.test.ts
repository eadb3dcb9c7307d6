import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { type Account, account, stored } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import {
  button,
  chooseForMessage,
  chooseFromMenu,
  composer,
  connectNow,
  message,
  NEW_CONTEXT,
  settled,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let ann: Account;
let ken: Account;
let mia: Account;

test.beforeAll(async () => {
  [ann, ken, mia] = await Promise.all([
    account(url, "Ann"),
    account(url, "Ken"),
    account(url, "Mia"),
  ]);
});

const panel = (page: Page) => page.getByRole("complementary", { name: "Note" });
const editor = (page: Page) =>
  settled(panel(page).getByRole("textbox", { name: "Text of the note" }));
const noteIn = async (roomId: string) => (await stored(ann, roomId))[0] ?? "";

async function createRoom(members: readonly Account[], note?: string): Promise<string> {
  const memberIds = members.map(({ userId }) => userId);
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Plans", memberIds });
  if (note) {
    await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: note, note: true });
  }
  return roomId;
}

async function open(user: Account, path: string, options = {}): Promise<Page> {
  const visitor = await Visitor.open(url, options);
  await visitor.openSignedIn(user, path);
  return visitor.page;
}

test("members write, edit, restore and pin a note, which greets a new member", async () => {
  const roomId = await createRoom([ken]);
  const [anns, kens] = await Promise.all([open(ann, `/r/${roomId}`), open(ken, `/r/${roomId}`)]);
  await composer(anns).waitFor();
  await chooseFromMenu(anns, "Message options", "New note");
  await editor(anns).pressSequentially("# Offsite\n- [ ] Venue\nFood\n\nAt nine");
  expect(await violations(anns, "editor")).toEqual([]);
  await button(anns, "Share note").click();
  const first = "# Offsite\n- [ ] Venue\n- [ ] Food\nAt nine";
  await expect.poll(async () => (await noteIn(roomId)).replace("\n\n", "\n")).toBe(first);
  const original = await noteIn(roomId);
  await message(kens, "Venue").getByRole("heading", { name: "Offsite" }).waitFor();

  // Ken checks a box while Ann edits the note.
  await chooseForMessage(anns, "Offsite", "Edit");
  await editor(anns).pressSequentially(" sharp");
  await message(kens, "Offsite").getByRole("checkbox", { name: "Venue" }).click();
  await message(anns, "Offsite").getByText("Edited by Ken").waitFor();
  await panel(anns).getByText("Another member has changed this note.").waitFor();
  await button(message(kens, "Offsite"), "Open").click();
  await button(panel(kens), "Edit").click();
  await editor(kens).pressSequentially(" or ten");
  await button(anns, "Save").click();
  const checked = original.replace("[ ]", "[x]");
  await expect.poll(() => noteIn(roomId)).toBe(`${checked} sharp`);

  // Ken's draft of the same line survives a reload.
  await kens.reload();
  await button(panel(kens), "Continue editing").click();
  await button(kens, "Save").click();
  await kens.getByText("Both versions were kept.").first().waitFor();
  await expect.poll(() => noteIn(roomId)).toBe(`${checked} sharp\nAt nine or ten`);

  await chooseForMessage(anns, "Offsite", "Pin");
  await kens.getByRole("navigation", { name: "Pinned notes" }).getByText("Offsite").waitFor();
  await ann.api.putMember(roomId, mia.userId, "member");
  const mias = await open(mia, `/r/${roomId}`);
  await panel(mias).getByRole("heading", { name: "Offsite" }).waitFor();
  expect(await violations(mias, "note")).toEqual([]);
  await button(panel(mias), "Close").click();
  await panel(mias).waitFor({ state: "detached" });
  await mias.getByRole("link", { name: "Offsite", exact: true }).click();

  await button(panel(mias), "Versions").click();
  const versions = panel(mias).getByRole("button", { name: /^(Ann|Ken)/ });
  await expect(versions).toHaveText([/^Ken/, /^Ann/, /^Ken/, /^Ann/]);
  await versions.last().click();
  expect(await violations(mias, "versions")).toEqual([]);
  await button(mias, "Restore this version").click();
  await expect.poll(() => noteIn(roomId)).toBe(original);
  await panel(anns).getByText("Edited by Mia").waitFor();
});

test("a message becomes a note that others can edit", async () => {
  const roomId = await createRoom([ken]);
  await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "# Rules\n- [ ] Be kind" });
  const [anns, kens] = await Promise.all([open(ann, `/r/${roomId}`), open(ken, `/r/${roomId}`)]);
  await message(kens, "# Rules").waitFor();

  await chooseForMessage(anns, "Rules", "Share as a note");
  await button(anns.getByRole("dialog"), "Share note").click();
  await message(kens, "Rules").getByRole("heading", { name: "Rules" }).waitFor();
  await message(kens, "Rules").getByRole("checkbox").click();
  await expect.poll(() => noteIn(roomId)).toBe("# Rules\n- [x] Be kind");
});

test("a long note opens in the text area, and a rejected edit keeps its text", async () => {
  const text = `${"x".repeat(63)}\n`.repeat(500).trim();
  const roomId = await createRoom([ken], text);
  const page = await open(ken, `/r/${roomId}/note/1`);
  await button(panel(page), "Edit").click();
  await expect(editor(page)).toHaveValue(text);
  const edited = `${text}\n${"k".repeat(500)}`;
  await editor(page).fill(edited);

  // Each edit fits, but the two together exceed 32 KiB.
  await ann.api.changes.edit(roomId, 1, `${"a".repeat(500)}\n${text}`, 0);
  await button(page, "Save").click();
  await button(panel(page), "Edit again").click();
  await expect(editor(page)).toHaveValue(edited);
  await editor(page).fill(`${text}\nshort`);
  await button(page, "Save").click();
  await expect.poll(() => noteIn(roomId)).toBe(`${"a".repeat(500)}\n${text}\nshort`);
});

for (const [count, tag] of [
  [15, []],
  [100, ["@long"]],
] as [number, string[]][]) {
  test(`three browsers make ${count} edits each, one partly offline`, { tag }, async () => {
    const roomId = await createRoom([ken, mia], "# Log");
    const lines = (user: Account) =>
      Array.from({ length: count }, (_, n) => `${user.displayName} ${n}`);
    await Promise.all(
      [ann, ken, mia].map(async (user) => {
        const page = await open(user, `/r/${roomId}/note/1`, NEW_CONTEXT);
        for (const [n, line] of lines(user).entries()) {
          if (user === mia && n === Math.floor(count / 3)) {
            await page.context().setOffline(true);
            await page.getByTestId("connection").waitFor();
          } else if (user === mia && n === Math.floor((2 * count) / 3)) {
            await page.context().setOffline(false);
            await connectNow(page);
          }
          await button(panel(page), "Edit").press("Enter");
          await editor(page).press("Enter");
          await page.keyboard.insertText(line);
          await page.keyboard.press("Control+Enter");
        }
      }),
    );

    await expect.poll(async () => (await noteIn(roomId)).split("\n").length).toBe(3 * count + 1);
    const merged = (await noteIn(roomId)).split("\n");
    for (const user of [ann, ken, mia]) {
      expect(merged.filter((line) => line.startsWith(user.displayName))).toEqual(lines(user));
    }
  });
}
