import {
  type CallSignal,
  type EphemeralMessage,
  KodamaApi,
  KodamaClient,
  MemoryTokenStore,
  randomUuid,
  Session,
  StreamReader,
  StreamWriter,
} from "@kodama/client";

const PASSWORD = "a long way from home";

/**
 * A community written against the TypeScript client of 0.3.0: polls, forwards, groups, scheduled
 * messages, sidebars, streams, calls, QR sign-in and moderation. Never edit it: it must compile and
 * run as it is. Resolves with the text of the room's messages before the call.
 */
export async function community(
  administrator: KodamaApi,
  webSocket: typeof WebSocket,
  suffix: string,
): Promise<readonly string[]> {
  const connect = async (name: string) => {
    const session = new Session({ baseUrl: administrator.baseUrl, store: new MemoryTokenStore() });
    await session.register({ username: `${name}-${suffix}`, password: PASSWORD });
    return new KodamaClient({ webSocket, session, features: ["calls", "ephemeral", "sidebar", "focus"] });
  };
  const host = await connect("host");
  const member = await connect("neighbor");
  const bot = await administrator.admin.bots.add({ username: `gardener-${suffix}`, displayName: "Gardener" });
  const group = await administrator.admin.groups.create({ handle: `diggers-${suffix}`, name: "Diggers" });
  try {
    await administrator.admin.groups.addMember(group.groupId, member.userId);
    check((await member.api.groups.mine())[0]?.handle === group.handle, "the group");
    const memberIds = [member.userId, bot.userId];
    const { roomId } = await host.api.createRoom({ roomType: "group", name: "Garden", memberIds });
    host.start();
    member.start();
    await until(() => sessionId(host) !== "" && sessionId(member) !== "");
    member.focus([roomId]);

    await decide(host, member, roomId);
    await plan(member, roomId);
    const tokens = { accessToken: async () => ({ value: bot.token }) };
    await askBot(new KodamaApi({ baseUrl: administrator.baseUrl, tokens }), member, roomId);
    const { messages } = await host.api.messages(roomId, { afterSeq: 0 });
    await call(host, member, roomId);
    await moderate(host.api, member.userId, roomId);

    const { code } = await host.api.access.createSignInCode(PASSWORD);
    const phone = new KodamaApi({ baseUrl: administrator.baseUrl });
    check((await phone.access.signInByCode(code)).user.userId === host.userId, "QR sign-in");
    return messages.map((message) => message.content);
  } finally {
    host.close();
    member.close();
    await administrator.admin.groups.delete(group.groupId);
    await administrator.admin.bots.remove(bot.userId);
  }
}

async function decide(host: KodamaClient, member: KodamaClient, roomId: string) {
  const timeline = member.timeline(roomId);
  const message = (seq: number) => timeline.get().messages.find((one) => one.seq === seq);
  host.send(roomId, "What do we plant?", { poll: { options: ["Roses", "Beans"] } });
  host.send(roomId, "Bring gloves", { confirm: true });
  await until(() => message(2) !== undefined);
  await member.api.changes.vote(roomId, 1, [1]);
  await host.api.changes.closePoll(roomId, 1);
  await member.api.changes.confirm(roomId, 2);
  await until(() => message(1)?.poll?.closed === true && message(2)?.confirmations?.count === 1);
  check(message(1)?.poll?.options[1]?.count === 1, "the vote");
  check((await host.api.changes.readers(roomId, 2, { state: "confirmed" })).count === 1, "the readers");
  member.send(roomId, "Remember", { forward: { roomId, seq: 2 } });
  await until(() => message(3)?.forwarded?.content === "Bring gloves");
  check((await host.api.messageDelivery(roomId, 3)).seq === 3, "the delivery report");
  timeline.close();
}

async function plan(client: KodamaClient, roomId: string) {
  const { api } = client;
  const sendAt = new Date(Date.now() + 86_400_000).toISOString();
  const { scheduledId } = await api.scheduled.create({ roomId, sendAt, clientId: randomUuid(), content: "Water" });
  await api.scheduled.update(scheduledId, { content: "Water the beans" });
  check((await api.scheduled.list()).scheduled[0]?.content === "Water the beans", "the scheduled message");
  await api.scheduled.cancel(scheduledId);
  await api.setReminder((await api.messages(roomId)).messages[0]?.messageId ?? "", sendAt);
  check((await api.savedMessages()).messages[0]?.remindAt !== undefined, "the reminder");

  const revs: number[] = [];
  client.on("sidebar", ({ rev }) => revs.push(rev));
  const { rev } = await api.setSidebar({ ...(await api.sidebar()), favorites: [roomId] });
  await until(() => revs.includes(rev));
}

async function askBot(bot: KodamaApi, member: KodamaClient, roomId: string) {
  const hints: EphemeralMessage[] = [];
  member.on("ephemeral", (hint) => hints.push(hint));
  await bot.bots.sendEphemeral(roomId, { userId: member.userId, content: "One moment" });
  await until(() => hints[0]?.content === "One moment");

  const answer = await StreamWriter.start(bot, roomId);
  const reader = new StreamReader(member, roomId, answer.message.seq);
  answer.append("Sow in");
  await until(() => reader.get().text === "Sow in");
  answer.append(" May");
  await answer.finish();
  await until(() => reader.get().text === "Sow in May");
  reader.close();
}

async function call(host: KodamaClient, member: KodamaClient, roomId: string) {
  const signals: CallSignal[] = [];
  member.on("signal", (signal) => signals.push(signal));
  const { callId } = await host.api.calls.join(roomId, { sessionId: sessionId(host) });
  await until(() => member.calls.get().get(roomId)?.ring === true);
  await member.api.calls.join(roomId, { sessionId: sessionId(member), callId });
  await until(() => host.calls.get().get(roomId)?.state === "active");
  check(host.signal(callId, sessionId(member), { offer: 1 }), "sending a signal");
  await until(() => JSON.stringify(signals[0]?.data) === '{"offer":1}');
  await member.api.calls.leave(roomId, sessionId(member));
  await host.api.calls.leave(roomId, sessionId(host));
  await until(async () => (await host.api.messages(roomId)).messages.some((one) => one.call?.userIds.length === 2));
}

async function moderate(host: KodamaApi, userId: string, roomId: string) {
  const room = await host.updateRoom(roomId, { topic: "Saturdays", slowModeS: 30, postsFrom: "admins" });
  check(room.topic === "Saturdays" && room.slowModeS === 30 && room.postsFrom === "admins", "the room settings");
  await host.moderation.block(userId);
  check((await host.moderation.blockedUsers())[0]?.userId === userId, "the block");
  await host.moderation.ban(roomId, userId);
  check((await host.moderation.bans(roomId))[0]?.userId === userId, "the ban");
}

function sessionId(client: KodamaClient): string {
  const state = client.connection.get();
  return state.status === "online" ? state.sessionId : "";
}

function check(holds: boolean, what: string): void {
  if (!holds) {
    throw new Error(`behaves differently from 0.3.0: ${what}`);
  }
}

async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    check(tries < 1200, holds.toString());
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
