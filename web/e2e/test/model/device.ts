import { PLUGINS } from "@kodama/app/plugins";
import { byActivity, Chat } from "@kodama/chat";
import { draftKeyOf, draftsOf, parseDraftKey } from "@kodama/chat/drafts";
import { KodamaApi, type Message, type Session, type Timeline } from "@kodama/client";
import WebSocket from "ws";
import type { Account } from "../../src/accounts.js";
import { TabWindow } from "./globals.js";
import { tagOf } from "./invariants.js";
import type { Random, Target, World } from "./world.js";

/** Timelines load different ranges, so only this many of their last messages are compared. */
const COMPARED_MESSAGES = 20;

/** A tab without its UI: the app's `Chat` and plugins, on a network and with timers that the test controls. */
export class Device {
  readonly user: Account;
  readonly window: TabWindow;
  #chat: Chat;
  /** While set, some requests fail and some responses are held back, so that events overtake them. */
  faults: Random | undefined;
  #isOffline = false;
  #socket: WebSocket | undefined;
  #hide: (() => void) | undefined;
  #timeline: Timeline | undefined;
  #requests = 0;
  readonly #unloaded = new WeakSet<KodamaApi>();
  readonly #timers: (() => void)[] = [];
  readonly #held: (() => void)[] = [];

  constructor(user: Account, window = new TabWindow()) {
    this.user = user;
    this.window = window;
    this.#chat = window.run(() => this.#load());
  }

  #load(): Chat {
    const { user } = this;
    const accessToken = async () => ({ value: user.token, expiresAtMs: undefined });
    // An unloaded page runs no more code, so its requests never end.
    const whileLoaded = <T>(value: T) =>
      this.#unloaded.has(api) ? new Promise<T>(() => {}) : value;
    const api: KodamaApi = new KodamaApi({
      baseUrl: user.api.baseUrl,
      tokens: { accessToken },
      fetch: async (input, init) =>
        this.#fetch(await whileLoaded(input), init).finally(() => whileLoaded(null)),
    });
    const opened = (socket: WebSocket) => {
      this.#socket = socket;
      if (this.#isOffline) {
        queueMicrotask(() => socket.terminate());
      }
    };
    const webSocket = class extends WebSocket {
      constructor(address: string, protocol: string) {
        super(address, protocol);
        opened(this);
      }
    };
    const { userId, username, displayName } = user;
    const self = { userId, username, displayName };
    const chat = new Chat(
      { api, user: self, accessToken, logout: () => undefined } as unknown as Session,
      self,
      undefined,
      PLUGINS,
      {
        webSocket: webSocket as never,
        polling: false,
        schedule: (run) => this.#timers.push(run),
        timing: { backoffBaseMs: 20, backoffCapMs: 50, signalIntervalMs: 10, adoptEveryMs: 100 },
      },
    );
    chat.start();
    return chat;
  }

  /** The test acts faster than a user, who cannot overtake a write to IndexedDB. */
  persisted(): Promise<void> {
    return this.window.run(() => this.#chat.client.kept());
  }

  async close(): Promise<void> {
    const chat = this.#chat;
    await this.persisted();
    this.window.unload();
    this.show("");
    this.#unloaded.add(chat.client.api);
    this.window.run(() => chat.close());
  }

  async reload(): Promise<void> {
    await this.close();
    this.#chat = this.window.run(() => this.#load());
  }

  /** Signs out and in again. Returns false if the app warns of a loss, and the user therefore cancels. */
  signOut(closeOtherTabs: () => Promise<void>): Promise<boolean> {
    this.faults = undefined;
    this.advance();
    return this.window.run(async () => {
      if ((await this.#chat.countUnsynced()) > 0) {
        return false;
      }
      await closeOtherTabs();
      await this.#chat.signOut();
      await this.reload();
      return true;
    });
  }

  readonly #fetch: typeof fetch = async (input, init) => {
    if (this.#isOffline || this.faults?.chance(0.1)) {
      throw new TypeError("the network is down");
    }
    this.#requests++;
    try {
      const response = await fetch(input, init);
      const body = await response.text();
      if (this.faults?.chance(0.4)) {
        await new Promise<void>((release) => this.#held.push(release));
      }
      return new Response(body || null, response);
    } finally {
      this.#requests--;
    }
  };

  setOffline(isOffline: boolean): void {
    this.#isOffline = isOffline;
    if (isOffline) {
      this.#socket?.terminate();
    }
  }

  /** Fires the timers, and delivers the held responses in reverse order. */
  advance(): void {
    for (const run of [...this.#timers.splice(0), ...this.#held.splice(0).reverse()]) {
      this.window.run(run);
    }
  }

  /** What the page still waits for; empty when it is idle. */
  get unfinished(): readonly string[] {
    const { client, store } = this.#chat;
    const { status } = client.connection.get();
    const waits = {
      [`connection ${status}`]: status !== "online",
      settings: store.getState().notificationSettings === null,
      timeline: this.#timeline?.get().status === "loading",
      requests: this.#requests > 0,
      timers: this.#timers.length > 0,
    };
    return [
      ...Object.keys(waits).filter((name) => waits[name]),
      ...[...client.outbox.get(), ...client.changes.pending.get()]
        // A message stays acked if the user was removed from the room before it was delivered back.
        .filter(({ state }) => state !== "refused" && state !== "acked")
        .map((entry) => JSON.stringify(entry)),
    ];
  }

  /** Switches to a room, or to no room if the user is not a member. */
  show(roomId: string): void {
    const chat = this.#chat;
    const isMember = !!chat.store.getState().rooms.get(roomId)?.role;
    this.window.run(() => {
      const drafts = draftsOf(chat);
      drafts.storage.keys().forEach((key) => void drafts.leave(key));
      this.#hide?.();
      this.#hide = isMember ? chat.show(roomId) : undefined;
      if (!isMember || this.#timeline?.roomId !== roomId) {
        this.#timeline?.close();
        this.window.location.pathname = `/r/${roomId}`;
        this.#timeline = isMember ? chat.timelines.cache.open(roomId) : undefined;
      }
      this.#timeline?.retry();
      void this.#timeline?.loadNewest();
    });
  }

  send(roomId: string, text: string): void {
    this.window.run(() => this.#chat.client.send(roomId, text));
  }

  /** Types into one of two message boxes, so that devices often meet in the same draft. */
  write(world: World): void {
    const {
      random,
      typed,
      roomIds: [roomId = ""],
    } = world;
    const threadSeq = random.chance(0.25) ? 1 : undefined;
    const [clears, sends, pauses] = [0.4, 0.3, 0.5].map((chance) => random.chance(chance));
    const { client, store } = this.#chat;
    const { profile } = this.window;
    const drafts = draftsOf(this.#chat);
    const key = draftKeyOf(roomId, threadSeq);
    if (!store.getState().rooms.get(roomId)?.role) {
      return;
    }
    this.window.run(() => {
      if (clears) {
        typed.cleared(profile, drafts.get(key));
        drafts.type(key, "");
      }
      const text = `${drafts.get(key)} ${typed.type(profile)}`.trim();
      world.log.push(JSON.stringify({ text, threadSeq, clears, sends, pauses }));
      drafts.type(key, text);
      if (sends) {
        client.send(roomId, text, { threadSeq });
        drafts.sent(key, text);
      } else if (pauses) {
        drafts.onEdit?.(true);
      }
    });
  }

  /** Edits the last displayed message if it is the user's, and otherwise reacts to it. */
  changeDisplayed(): void {
    const { changes } = this.#chat.client;
    const message = this.#timeline
      ?.get()
      .messages.findLast(({ messageType }) => messageType === "text");
    this.window.run(() =>
      message?.userId === this.user.userId
        ? changes.edit(message, `${message.content} ${tagOf(message)}`)
        : message && changes.react(message, tagOf(message)),
    );
  }

  /** The texts that the message boxes and the banner for unsent text offer. */
  get recoverable(): string[] {
    const drafts = draftsOf(this.#chat);
    return this.window.run(() => [
      ...this.#chat.client.outbox.get().map(({ content }) => content),
      ...drafts.storage
        .keys()
        .flatMap((key) => [
          drafts.get(key),
          ...drafts.replaced(key).flatMap(({ text, isUnsent }) => (isUnsent ? text : [])),
        ]),
    ]);
  }

  /** Does what the UI would for one random action of the user. */
  act(world: World, message: Target["message"]): void {
    const { reads, client, saved, threads, store } = this.#chat;
    const { roomId, seq, threadSeq } = message;
    const room = store.getState().rooms.get(roomId);
    // Drawn even if unused, so that the page's state does not change the sequence of actions.
    const text = world.text();
    const follows = world.random.chance(0.5);
    const actions: Record<string, () => unknown> = {
      send: () => client.send(roomId, text),
      reply: () => client.send(roomId, text, { threadSeq: threadSeq ?? seq }),
      read: () => {
        reads.held.delete(roomId);
        reads.room(roomId, Math.min(seq, room?.lastSeq ?? 0));
      },
      "read thread": () => reads.thread(roomId, threadSeq ?? seq, seq),
      "see mention": () => reads.mention(message),
      "mark unread": () => client.changes.markUnread(message, (room?.lastSeq ?? 0) - seq + 1),
      save: () => saved.toggle(message),
      follow: () => threadSeq === undefined && threads.follow(message, follows),
      "change the displayed message": () => this.changeDisplayed(),
      "go offline": () => this.setOffline(true),
    };
    const [name, action] = world.random.pick(Object.entries(actions));
    world.note(`${name} on an open page`, { user: this.user, message });
    if (room?.role) {
      this.window.run(action);
    }
  }

  /** Everything that the sidebar, the title, the lists and the settings show, and the shown room's details. */
  snapshot() {
    const { store, mentions, threads, saved } = this.#chat;
    const { rooms, self, notificationSettings, members, pins, roomEvents } = store.getState();
    const [shownRoomId = ""] = this.#chat.members.shownRoomIds;
    const drafts = draftsOf(this.#chat);
    return {
      timeline: this.#timeline
        ?.get()
        .messages.slice(-COMPARED_MESSAGES)
        .map((message) => ({
          ...shown(message),
          reactions:
            message.reactions?.map(({ reaction, count }) => `${reaction} ${count}`).sort() ?? [],
        })),
      drafts: this.window.run(() =>
        drafts
          .keys()
          .filter((key) => rooms.get(parseDraftKey(key).roomId)?.role)
          .map((key) => [key, drafts.get(key)]),
      ),
      members: [...(members.get(shownRoomId)?.byId.keys() ?? [])].sort(),
      pins: pins.get(shownRoomId)?.map(shown),
      events: roomEvents.get(shownRoomId),
      self,
      notificationSettings,
      rooms: byActivity(rooms).map((room) => ({
        name: room.name,
        lastSeq: room.lastSeq,
        readSeq: room.readSeq,
        waitsForSlowMode:
          (store.getState().lastSentAt.get(room.roomId) ?? 0) + (room.slowModeS ?? 0) * 1000 >
          Date.now(),
        unread: room.unread,
        unreadMentions: room.unreadMentions,
        mentions: room.mentions ?? [],
        unreadThreads: room.unreadThreads,
        notificationSettings: room.notificationSettings,
        lastMessage: room.lastMessage && shown(room.lastMessage),
      })),
      mentions: mentions.list.items.map(shown),
      saved: saved.list.items.map(shown),
      threads: threads.list.items.map(({ message, ...marker }) => ({
        ...shown(message),
        ...marker,
        replies: message.replies?.count,
      })),
    };
  }
}

function shown({ roomId, seq, messageId, content, messageType }: Message) {
  return { roomId, seq, messageId, content, messageType };
}
