import {
  KodamaClient,
  type LiveEvent,
  liveEvents,
  MemoryTokenStore,
  Session,
  Thread,
  TokenSession,
} from "@kodama/client";

/**
 * A help desk written against the TypeScript client of release 2: token sessions, invitations,
 * threads, message changes, files, search, live events and webhooks. Never edit it: it must compile
 * and run as it is. Resolves with the text of the room's messages.
 */
export async function helpDesk(
  baseUrl: string,
  webSocket: typeof WebSocket,
  suffix: string,
): Promise<readonly string[]> {
  const password = "a long way from home";
  const agent = new Session({ baseUrl, store: new MemoryTokenStore() });
  const account = new Session({ baseUrl, store: new MemoryTokenStore() });
  await agent.register({ username: `agent-${suffix}`, password });
  await account.register({ username: `visitor-${suffix}`, password });
  const { roomId } = await agent.api.createRoom({ roomType: "group", name: "Ticket 1" });
  const invite = await agent.api.invite({ roomIds: [roomId], uses: 1 });
  await account.api.acceptInvite(invite.code);
  const visitor = await TokenSession.open({
    baseUrl,
    token: () => account.api.login({ username: `visitor-${suffix}`, password }),
  });

  const desk = new KodamaClient({ webSocket, session: agent });
  const widget = new KodamaClient({ webSocket, session: visitor });
  try {
    desk.start();
    widget.start();
    await until(() => [desk, widget].every((client) => client.connection.get().status === "online"));
    const timeline = desk.timeline(roomId);
    const count = () => timeline.get().messages.length;

    widget.send(roomId, `@agent-${suffix} the printer is jammed`);
    await until(() => count() === 1);
    const log = await agent.api.files.send(roomId, new File(["paper jam"], "log.txt"));
    desk.send(roomId, "The log", { files: [log], quoteSeq: 1 });
    await until(() => count() === 2);
    check((await (await visitor.api.files.get(log.fileId)).text()) === "paper jam", "the download");

    await agent.api.changes.edit(roomId, 2, "The whole log");
    await agent.api.changes.react(roomId, 1, "👀");
    await agent.api.changes.pin(roomId, 1);
    await until(() => timeline.get().messages[0]?.pinnedAt !== undefined);
    const question = timeline.get().messages[0];
    check(question?.reactions?.[0]?.count === 1, "the reaction");
    check(question?.mentions?.[0]?.userId === desk.userId, "the mention");
    await agent.api.saveMessage(question?.messageId ?? "");
    check((await agent.api.savedMessages()).messages.length === 1, "saved messages");

    const thread = new Thread(desk, roomId, 1);
    await agent.api.threads.follow(roomId, 1);
    widget.send(roomId, "Second floor", { threadSeq: 1, quiet: true });
    await until(() => thread.get().messages.some((reply) => reply.content === "Second floor"));
    thread.close();
    timeline.close();
    check((await agent.api.threads.list()).threads.length === 1, "followed threads");

    await useLiveEvents(desk, widget, roomId);
    await useIntegrations(agent, roomId);
    await until(async () => (await agent.api.search("printer")).messages.length === 1);
    return (await visitor.api.messages(roomId, { afterSeq: 1 })).messages.map((m) => m.content);
  } finally {
    desk.close();
    widget.close();
  }
}

async function useLiveEvents(desk: KodamaClient, widget: KodamaClient, roomId: string) {
  await desk.api.updateRoom(roomId, { eventsFrom: "members" });
  const events: LiveEvent[] = [];
  const watch = liveEvents(widget).watch(roomId, (event) => events.push(event));
  const own = liveEvents(desk).watch(roomId, () => {});
  liveEvents(desk).send(roomId, "queue", { position: 3 }, { keep: "here" });
  const queue = () => events.find((event) => event.name === "queue");
  await until(() => queue() !== undefined);
  check(JSON.stringify(queue()?.data) === '{"position":3}', "the live event");
  watch.end();
  own.end();
}

async function useIntegrations({ api }: Session, roomId: string) {
  const webhook = await api.makeWebhook(roomId, "Monitor");
  const response = await fetch(webhook.url, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ text: "Back online" }),
  });
  check(response.ok, "the incoming webhook");
  await api.endWebhook(roomId, webhook.webhookId);
  await api.removeAssistant((await api.addAssistant("Laptop")).assistantId);
  check((await api.assistants()).length === 0, "MCP tokens");
  check((await api.updateMe({ status: { text: "Busy" } })).status?.text === "Busy", "the status");
  check((await api.access.passkeys()).length === 0, "passkeys");
  check((await api.exportRoom(roomId, "html")).size > 0, "the export");
}

function check(holds: boolean, what: string): void {
  if (!holds) {
    throw new Error(`behaves differently from release 2: ${what}`);
  }
}

async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    check(tries < 200, holds.toString());
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
