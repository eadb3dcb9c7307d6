import { ChannelPreview, type KodamaApi, KodamaClient, MemoryTokenStore, Session, TimelineCache } from "@kodama/client";

const PASSWORD = "a long way from home";

/**
 * A return from a holiday, written against the TypeScript client of 0.4.0: channel previews, cached
 * timelines, the inbox, drafts, notification options and administration. Never edit it: it must
 * compile and run as it is. Resolves with the text of the cached messages.
 */
export async function catchUp(
  administrator: KodamaApi,
  webSocket: typeof WebSocket,
  suffix: string,
): Promise<readonly string[]> {
  const connect = async (name: string) => {
    const session = new Session({ baseUrl: administrator.baseUrl, store: new MemoryTokenStore() });
    await session.register({ username: `${name}-${suffix}`, password: PASSWORD });
    return new KodamaClient({ webSocket, session, head: true });
  };
  const author = await connect("author");
  const reader = await connect("reader");
  const cache = new TimelineCache(reader);
  try {
    const { roomId } = await author.api.createRoom({ roomType: "channel", name: `news-${suffix}` });
    author.start();
    author.send(roomId, "Welcome");
    await until(async () => (await author.api.messages(roomId)).messages.length === 1);

    const preview = new ChannelPreview(reader).open(roomId);
    await until(() => preview.get().messages[0]?.content === "Welcome");
    preview.close();
    await reader.api.join(roomId);
    reader.start();
    await until(() => reader.connection.get().status === "online");
    const timeline = cache.open(roomId);
    reader.focus([roomId]);
    author.send(roomId, "The budget is approved");
    await until(() => timeline.get().messages.length === 2);
    timeline.close();

    await clearInbox(reader.api, roomId);
    await keepPreferences(reader.api, roomId);
    await administer(administrator, author.userId, suffix);
    return [1, 2].map((seq) => cache.message(roomId, seq)?.content ?? "");
  } finally {
    author.close();
    reader.close();
  }
}

async function clearInbox(api: KodamaApi, roomId: string) {
  const { pages } = await api.inbox.messages({ ranges: [{ roomId, afterSeq: 1 }] });
  check(pages[0]?.messages[0]?.seq === 2, "the inbox");
  const before = await api.inbox.markRead({ rooms: [{ roomId, seq: 2 }] });
  check((await api.room(roomId)).unread === 0, "marking as read");
  await api.inbox.markUnread(before);
  check((await api.room(roomId)).unread > 0, "undo");
}

async function keepPreferences(api: KodamaApi, roomId: string) {
  const { rev } = await api.drafts.save({ roomId, rev: 0, content: "Thank" });
  await api.drafts.save({ roomId, rev, content: "Thank you" });
  check((await api.drafts.list()).drafts[0]?.content === "Thank you", "the draft");

  await api.setNotificationKeywords(["budget"]);
  await api.pauseNotifications(new Date(Date.now() + 3_600_000).toISOString());
  const { keywords, pausedUntil } = await api.notificationSettings();
  check(keywords?.[0] === "budget" && pausedUntil !== undefined, "the notification options");
}

async function administer({ admin }: KodamaApi, userId: string, suffix: string) {
  const { keyId } = await admin.apiKeys.create({ name: `report-${suffix}`, rights: ["read"] });
  await admin.apiKeys.revoke(keyId);
  check((await admin.apiKeys.list()).apiKeys.find((key) => key.keyId === keyId)?.state === "revoked", "the API key");

  await admin.applyUserAction({ action: "deactivate", userIds: [userId] });
  check((await admin.people({ query: suffix, status: "deactivated" })).users[0]?.userId === userId, "the user search");
  check((await admin.config.get()).settings.some(({ key }) => key === "mail.host"), "the runtime settings");
}

function check(holds: boolean, what: string): void {
  if (!holds) {
    throw new Error(`behaves differently from 0.4.0: ${what}`);
  }
}

async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    check(tries < 1200, holds.toString());
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
