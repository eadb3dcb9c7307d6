import { randomUUID } from "node:crypto";
import { KodamaApi, type NewBot } from "@kodama/client";
import { type Account, account, registeredInBrowser } from "./accounts.js";
import { sharedServer } from "./shared-server.js";

/** Creates a group of a new user and a new bot, by default on the shared server. */
export async function botRoom(settings: Partial<NewBot> = {}, administrator?: Account) {
  const admin = administrator ?? (await registeredInBrowser(sharedServer.url, sharedServer.admin));
  const { baseUrl } = admin.api;
  const username = `bot-${randomUUID().slice(0, 8)}`;
  const { userId, token } = await admin.api.admin.bots.add({
    username,
    displayName: "Helper",
    ...settings,
  });
  const bot = new KodamaApi({ baseUrl, tokens: { accessToken: async () => ({ value: token }) } });
  const ann = await account(baseUrl, "Ann");
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Help",
    memberIds: [userId],
  });
  await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: "How do I deploy?" });
  return { ann, bot, roomId, token };
}
