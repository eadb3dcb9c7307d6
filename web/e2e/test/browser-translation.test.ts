import { account, direct } from "../src/accounts.js";
import {
  composer,
  countNow,
  details,
  message,
  messages,
  openDetails,
  sendMessage,
  sidebar,
  storedMessage,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { translate } from "../src/translator.js";

const url = sharedServer.url;

test("keeps working correctly while the browser translates the page", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const here = await Visitor.open(url);
  const there = await Visitor.open(url);
  const { page } = here;
  await page.addInitScript(translate);
  await here.signIn(ann, `/r/${roomId}`);
  await composer(page).waitFor();
  const header = page.getByRole("main").getByRole("banner").or(page.locator("main > header"));
  await header.getByText("‹Offline›").waitFor();

  // Another user comes online, types, sends and reads.
  await there.openSignedIn(ken, `/r/${roomId}`);
  await composer(there.page).waitFor();
  await header.getByText("‹Online›").waitFor();
  await expect
    .poll(
      async () => {
        await composer(there.page).pressSequentially("Hm");
        return page.getByText(/^Ken.*is typing/).count();
      },
      { intervals: [250] },
    )
    .toBeGreaterThan(0);
  await sendMessage(there.page, "Tea at four, in `room-7`?");
  await message(page, "‹Tea at four, in ›room-7‹?›").waitFor();
  await page.getByText(/is typing/).waitFor({ state: "detached" });
  await sendMessage(page, "Gladly");
  await message(page, "Gladly").locator("[data-delivery=read]").waitFor();

  // A room is created, renamed, changes members, and is deleted.
  const group = await ken.api.createRoom({
    roomType: "group",
    name: "Tea",
    memberIds: [ann.userId],
  });
  await sidebar(page).getByRole("link", { name: "Tea" }).click();
  await page.getByText("‹Private channel · 2 members›").waitFor();
  const mei = await account(url, "Mei");
  await openDetails(page);
  // The panel's content loads lazily and then takes the focus, which would interrupt typing.
  await details(page).locator(":focus").waitFor();
  await ken.api.putMember(group.roomId, mei.userId, "member");
  await ken.api.updateRoom(group.roomId, { name: "Coffee" });
  await page.getByRole("heading", { name: "Coffee", level: 1 }).waitFor();
  await page.getByText("‹Private channel · 3 members›").waitFor();
  await sendMessage(page, "A first word");
  await storedMessage(page, "A first word").waitFor();
  await ken.api.deleteRoom(group.roomId);
  await composer(page).waitFor({ state: "detached" });

  // The other user goes offline, and the first conversation is unchanged.
  await there.page.context().close();
  await sidebar(page).getByRole("link", { name: "Ken" }).click();
  await header.getByText(/^‹(Offline|Last seen)/).waitFor();
  await expect(messages(page)).toHaveCount(2);
  expect(await countNow(page.getByText("Something went wrong"))).toBe(0);
  expect(here.consoleErrors).toEqual([]);
});
