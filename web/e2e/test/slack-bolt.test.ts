import { type Account, account, registeredInBrowser, sendMany } from "../src/accounts.js";
import { BoltBot, TRANSPORTS } from "../src/bolt.js";
import { button, message } from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();
let admin: Account;

test.beforeAll(async () => {
  admin = await registeredInBrowser(url, sharedServer.admin);
});

for (const transport of TRANSPORTS) {
  test.describe(`Bolt for JavaScript over ${transport}`, () => {
    let ann: Account;
    let bot: BoltBot;

    test.beforeAll(async () => {
      ann = await account(url, "Ann");
      bot = await BoltBot.create(url, admin, transport);
      await bot.start();
    });
    test.afterAll(() => bot.stop());

    test("answers a mention in a thread", async () => {
      const room = await bot.roomWith(ann);
      const threadSeq = await room.mentionBot();

      const answer = await room.botMessage({ threadSeq });

      expect(answer.content).toBe(`Hello, @${ann.username}`);
      expect(answer.mentions).toMatchObject([{ userId: ann.userId }]);
    });

    test("answers a command privately", async () => {
      const room = await bot.roomWith(ann);

      const response = await ann.api.bots.run(room.id, "deploy", "");

      expect(response.text).toBe("Usage: /deploy TARGET");
      expect((await ann.api.messages(room.id)).messages).toEqual([]);
    });

    test("updates a message after a button press", async () => {
      const room = await bot.roomWith(ann);
      await ann.api.bots.run(room.id, "deploy", "東京");
      const { seq, buttons } = await room.botMessage({ content: "Deploy to **東京**?" });
      expect(buttons).toMatchObject([{ label: "Approve" }]);

      await ann.api.bots.press(room.id, seq, buttons?.[0]?.id ?? "");

      const updated = await room.botMessage({ seq, content: `@${ann.username} approved 東京` });
      expect(updated.buttons).toBeUndefined();
    });

    test("acts on a button only after the user accepts its confirmation dialog", async () => {
      const room = await bot.roomWith(ann);
      await ann.api.bots.run(room.id, "deploy", "staging");
      const page = await open(ann, `/r/${room.id}`);
      const dialog = page.getByRole("dialog", { name: "Start the deployment?" });

      await button(page, "Approve").click();
      await dialog.getByText("This restarts staging.").waitFor();
      await checkScreen(page, "bot-confirmation");
      await button(dialog, "Not now").click();
      await dialog.waitFor({ state: "detached" });
      await button(page, "Approve").press("Enter");
      await button(dialog, "Deploy").press("Enter");

      await message(page, "approved staging").waitFor();
      expect((await room.botMessage({ seq: 1 })).buttons).toBeUndefined();
    });

    test("pages through the history and uploads it as a file", async () => {
      const room = await bot.roomWith(ann);
      const lines = Array.from({ length: 210 }, (_, i) => `line ${i}`);
      // The bot is out of the room meanwhile, so that no events delay the other tests.
      await ann.api.removeMember(room.id, bot.account.userId);
      await sendMany(url, ann, room.id, lines);
      await ann.api.putMember(room.id, bot.account.userId, "member");

      await ann.api.bots.run(room.id, "transcript", "");

      const { files } = await room.botMessage({ content: "210 messages" });
      expect(files).toMatchObject([{ name: "transcript.txt" }]);
      const file = await ann.api.files.get(files?.[0]?.fileId ?? "");
      expect(await file.text()).toBe(lines.join("\n"));
    });

    test("streams an answer into one message", async () => {
      const room = await bot.roomWith(ann);
      const numbers = Array.from({ length: 999 }, (_, i) => i + 1).join(", ");

      const threadSeq = await room.send("count to 999");

      const answer = await room.botMessage({ threadSeq, content: `${numbers}, **done**` });
      expect(answer.editedAt).toBeUndefined();
    });
  });
}

// The cluster test submits this modal over Socket Mode.
test("keeps the input of a modal from the Home tab until the bot accepts it", async () => {
  const ann = await account(url, "Ann");
  const bot = await BoltBot.create(url, admin, "HTTP");
  onTestFinished(() => bot.stop());
  await bot.start();
  const memberIds = [bot.account.userId];
  const { roomId } = await ann.api.createRoom({ roomType: "direct", memberIds });
  const page = await open(ann, `/r/${roomId}`);
  const dialog = page.getByRole("dialog");
  const summary = dialog.getByLabel("Summary");

  await button(page, "Report an incident").click();
  await summary.fill("Disk");
  await page.reload();
  await summary.press("Escape");
  await button(dialog, "Keep editing").click();
  await summary.press("Enter");
  await dialog.getByText("Describe what happened.").waitFor();
  await expect(summary).toHaveValue("Disk");
  await checkScreen(page, "bot-modal");
  await summary.fill("Disk full");
  await button(dialog, "Report").click();
  await button(dialog, "Done").click();

  await page.getByText("Your last report: Disk full").waitFor();
  await checkScreen(page, "bot-home");
  await button(page, "Messages").click();
  await page.getByRole("textbox").waitFor();
});
