import { account, registeredInBrowser } from "../src/accounts.js";
import { BoltBot } from "../src/bolt.js";
import { button } from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors();

test("a suggested prompt starts an agent's thread, which shows its title and status", async () => {
  const url = sharedServer.url;
  const admin = await registeredInBrowser(url, sharedServer.admin);
  const bot = await BoltBot.create(url, admin, "Socket Mode");
  const { userId } = bot.account;
  await admin.api.admin.bots.change(userId, { features: { agent: {} } });
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "direct", memberIds: [userId] });
  const { agents, assistant, conversations } = bot.client();
  const channel = (await conversations.list({ types: "im" })).channels?.[0]?.id ?? "";
  const page = await open(ann, `/r/${roomId}`);
  const panel = page.getByRole("complementary");

  await assistant.threads.setSuggestedPrompts({
    channel_id: channel,
    prompts: [{ title: "Travel", message: "Plan a trip" }],
  });
  await button(page, "Travel").click();
  const newest = async () => (await conversations.history({ channel })).messages?.[0]?.ts ?? "";
  await expect.poll(newest).not.toBe("");
  const thread = { channel_id: channel, thread_ts: await newest() };
  await agents.sessions.setStatus({ ...thread, status: "processing", title: "Trip" });
  await bot.client().chat.postMessage({ channel, thread_ts: thread.thread_ts, text: "Where to?" });
  await panel.getByText("Working", { exact: true }).waitFor();
  await agents.sessions.rename({ ...thread, title: "Trip to Kyoto" });
  await assistant.threads.setSuggestedPrompts({
    ...thread,
    prompts: [{ title: "Hotels", message: "Find a hotel" }],
  });
  await panel.getByRole("heading", { name: "Trip to Kyoto" }).waitFor();
  await button(panel, "Hotels").waitFor();
  await checkScreen(page, "agent-thread");

  await button(panel, "Hotels").press("Enter");
  await panel.getByRole("log").getByText("Find a hotel").waitFor();
  await button(panel, "Hotels").waitFor({ state: "detached" });
});
