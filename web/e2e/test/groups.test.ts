import { randomUUID } from "node:crypto";
import { type Account, account, direct, registeredInBrowser } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  selectDetailsTab,
  sendMessage,
  sidebar,
} from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();
let admin: Account;

test.beforeAll(async () => {
  admin = await registeredInBrowser(url, sharedServer.admin);
});

test("an administrator creates, fills, renames and deletes a group", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const handle = `sales-${randomUUID().slice(0, 8)}`;
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: `Deals ${handle}` });
  const roomsOfKen = async () => (await ken.api.rooms()).rooms.length;
  const page = await open(admin, "/manage/users/groups");
  await button(page, "New group").click();
  await page.getByLabel("Name", { exact: true }).fill("Sales");
  await page.getByLabel("Handle").fill(ann.username);
  await page.getByRole("searchbox", { name: "Conversations" }).fill(handle);
  await page.getByRole("checkbox", { name: handle }).check();
  await button(page, "Create").click();
  await page.getByText("a user or group has it").waitFor();
  await checkScreen(page, "group-create");
  await page.getByLabel("Handle").fill(`@${handle}`);
  await closeDialog(page, "Create");

  await chooseFromMenu(page, "Actions for Sales", "Members");
  await button(page, "Add members").click();
  await page.getByRole("searchbox").last().fill(ken.username);
  await page.getByRole("button", { name: ken.username }).click();
  await button(page, "Add to group").click();
  await button(page, "Remove").waitFor();
  await checkScreen(page, "group-members");
  await closeDialog(page);
  await expect.poll(roomsOfKen).toBe(1);
  const owner = await open(ann, `/r/${roomId}/about`);
  await selectDetailsTab(owner, "Members");
  await owner.getByText(`Via @${handle}`).scrollIntoViewIfNeeded();
  await checkScreen(owner, "group-sources");

  await chooseFromMenu(page, "Actions for Sales", "Edit group");
  await page.getByRole("checkbox", { name: handle, checked: true }).waitFor();
  await page.getByLabel("Name", { exact: true }).fill("営業部");
  await closeDialog(page, "Save");
  await page.getByRole("listitem").filter({ hasText: handle }).getByText("1 member").waitFor();
  await checkScreen(page, "group-list");
  await chooseFromMenu(page, "Actions for 営業部", "Delete");
  await closeDialog(page, "Delete");
  await expect.poll(roomsOfKen).toBe(0);
});

test("@handle and @here count and highlight only for the users that they mention", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const create = (name: string) =>
    admin.api.admin.groups.create({ name, handle: `help-${randomUUID().slice(0, 8)}` });
  const [own, other] = [await create("Helpdesk"), await create("Facilities")];
  await admin.api.admin.groups.addMember(own.groupId, ken.userId);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Office",
    memberIds: [ken.userId],
  });
  await direct(ann, ken);
  const [sender, reader] = await Promise.all([open(ann, `/r/${roomId}`), open(ken, "/foryou")]);
  await sender.getByRole("link", { name: /Online.*Ken/ }).waitFor();

  await sendMessage(sender, `@${other.handle} the door is stuck`);
  await composer(sender).pressSequentially("@he");
  await sender.getByRole("option", { name: "Helpdesk" }).waitFor();
  await checkScreen(sender, "group-suggestions");
  await sender.getByRole("option", { name: "Helpdesk" }).click();
  await sender.keyboard.type("the printer is down\n@her");
  await sender.getByRole("option", { name: "online", selected: true }).waitFor();
  await sender.keyboard.type("\nlunch is ready\n");

  const mentions = reader.getByRole("list", { name: "Mentions" }).getByRole("listitem");
  await mentions.getByText("@here lunch is ready").waitFor();
  await expect(mentions).toHaveCount(2);
  await sidebar(reader).getByRole("link", { name: "Ann mentioned you" }).click();
  await expect.poll(async () => (await ken.api.room(roomId)).unreadMentions ?? 0).toBe(0);
  const highlighted = () =>
    reader
      .getByRole("log")
      .getByText(/^@\S+$/)
      .evaluateAll((all) =>
        all.map((mention) => getComputedStyle(mention).backgroundColor !== "rgba(0, 0, 0, 0)"),
      );
  await expect.poll(highlighted).toEqual([false, true, true]);
  await reader.reload();
  await expect.poll(highlighted).toEqual([false, true, true]);
  await checkScreen(reader, "group-mentions");
});
