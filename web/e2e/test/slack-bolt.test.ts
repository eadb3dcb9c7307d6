import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Account, account, sendMany } from "../src/accounts.js";
import { BoltBot, TRANSPORTS, type Transport } from "../src/bolt.js";
import { button, message } from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { visitors } from "../src/visitors.js";

const ALLOW_LOOPBACK = "--outbound.allowed-networks=127.0.0.1";

const open = visitors();
let server: KodamaServer;
let ann: Account;
const bots: BoltBot[] = [];

beforeAll(async () => {
  server = await KodamaServer.start(ALLOW_LOOPBACK);
  ann = await account(server.url, "Ann");
});

afterAll(async () => {
  await Promise.all(bots.map((bot) => bot.stop()));
  await server?.close();
});

async function createBot(transport: Transport): Promise<BoltBot> {
  const bot = await BoltBot.create(server.url, ann, transport);
  bots.push(bot);
  return bot;
}

async function mentionInNewRoom(bot: BoltBot) {
  const room = await bot.roomWith(ann);
  return { room, threadSeq: await room.mentionBot() };
}

describe.each(TRANSPORTS)("Bolt for JavaScript over %s", (transport) => {
  let bot: BoltBot;

  beforeAll(async () => {
    bot = await createBot(transport);
    await bot.start();
  });
  afterAll(() => bot.stop());

  test("answers a mention in a thread", async () => {
    const { room, threadSeq } = await mentionInNewRoom(bot);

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
    const page = await open(ann, `/r/${room.id}`, { baseURL: server.url });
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
    await sendMany(server.url, ann, room.id, lines);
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

test("Bolt for JavaScript reconnects after a server crash and misses no mention", async () => {
  const running = await Promise.all(TRANSPORTS.map(createBot));
  await Promise.all(running.map((bot) => bot.start()));
  // These start after the crash, so their mentions are certain to be undelivered until then.
  const late = await Promise.all(TRANSPORTS.map(createBot));
  const before = await Promise.all(late.map(mentionInNewRoom));

  await server.kill();
  await server.run(ALLOW_LOOPBACK);
  const after = await Promise.all(running.map(mentionInNewRoom));
  await Promise.all(late.map((bot) => bot.start()));

  for (const { room, threadSeq } of [...before, ...after]) {
    expect((await room.botMessage({ threadSeq })).content).toBe(`Hello, @${ann.username}`);
  }
});
