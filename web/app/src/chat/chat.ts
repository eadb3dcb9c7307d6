import {
  type ClientOptions,
  type KodamaApi,
  KodamaClient,
  type Message,
  type RoomChange,
  type Self,
  type Session,
  type Timeline,
} from "@kodama/client";
import { Uploads } from "../features/attachments/uploads";
import { Drafts } from "../features/drafts/drafts";
import { MessageSearch } from "../features/search/messageSearch";
import { translatorNow } from "../i18n/i18n";
import { describe, describeRefusal, report } from "../requests/errors";
import type { Pictures } from "../ui/avatars";
import { tellApart } from "../ui/userColor";
import { RoomFacts } from "./store/groupMembers";
import { withMemberRead } from "./store/members";
import { Membership } from "./store/membership";
import { Mentions } from "./store/mentions";
import { Passages } from "./store/messageCache";
import { Reads } from "./store/readTracker";
import { Refresher, type Schedule } from "./store/refresher";
import { RoomList } from "./store/roomList";
import { withChange } from "./store/rooms";
import { Saved } from "./store/saved";
import { keepLastVisit, lastVisitOf, whenLeft } from "./store/snapshot";
import { type ChatStore, createChatStore } from "./store/store";
import { Threads } from "./store/threads";
import { withTyping } from "./store/typing";
import { followOwnState } from "./store/userState";
import { People } from "./store/users";

/** Who missed more of a room than that, in an absence, reads it as history. */
const MAX_CATCH_UP = 500;
/** The protocol's limit of `watch_presence`. */
const MAX_WATCHED = 1_000;

/** For tests: the network and the timers. */
interface ChatOptions extends Partial<ClientOptions> {
  readonly schedule?: Schedule;
}

/**
 * The chat of one signed-in person in one tab: the live connection, and the state the screens show.
 * Events go into the store in the order in which they come; what an event does not tell whole is
 * read from the HTTP API, and read again after each connect.
 */
export class Chat {
  readonly client: KodamaClient;
  readonly store: ChatStore;
  readonly refresher: Refresher;
  readonly reads: Reads;
  readonly drafts: Drafts;
  readonly people: People;
  readonly pictures: Pictures;
  readonly facts: RoomFacts;
  readonly rooms: RoomList;
  readonly members: Membership;
  readonly saved: Saved;
  readonly passages: Passages;
  readonly threads: Threads;
  readonly mentions: Mentions;
  readonly search: MessageSearch;
  readonly uploads = new Uploads(this);
  readonly #session: Session;
  readonly #onSignOut: () => unknown;
  readonly #endings: (() => void)[] = [];
  /** The one that was opened last. */
  #timeline: Timeline | null = null;
  /** Of a room that is being looked for, and where it will be opened; undefined at its end. */
  #expected: { readonly timeline: Timeline; readonly from: number | undefined } | undefined;
  #looking: { readonly roomId: string; readonly done: Promise<void> } | undefined;
  #watched = "";
  #notices = 0;

  /** `onSignOut` is called, and waited for, when the person signs out by themselves. */
  constructor(
    session: Session,
    self: Self,
    onSignOut: () => unknown = () => undefined,
    options: ChatOptions = {},
  ) {
    this.#session = session;
    this.#onSignOut = onSignOut;
    this.client = new KodamaClient({
      session,
      maxCatchUp: MAX_CATCH_UP,
      features: ["state"],
      ...options,
    });
    const { api, changes, connection } = this.client;
    const refresher = new Refresher(() => connection.get().status === "online", options.schedule);
    this.refresher = refresher;
    this.reads = new Reads(this, self.userId);
    this.store = createChatStore(self, lastVisitOf(self.userId));
    this.drafts = new Drafts(self.userId);
    this.people = new People(api, this.store);
    this.pictures = {
      of: (userId) => {
        const path = this.store.getState().people.get(userId)?.pictureUrl;
        return path && `${api.baseUrl}${path}`;
      },
      subscribe: this.store.subscribe,
    };
    this.rooms = new RoomList(api, this.store, this.people, refresher, (room) => {
      this.reads.confirm(room.roomId, room.readSeq);
      return this.reads.applyTo(room);
    });
    this.members = new Membership(api, this.store, this.people, this.rooms);
    this.passages = new Passages(this.client, (roomId, seq) => this.#here(roomId, seq));
    this.threads = new Threads(api, changes, self.userId, refresher);
    this.mentions = new Mentions(api, self.userId, refresher);
    this.search = new MessageSearch(api, self.userId);
    this.saved = new Saved(api, changes, refresher);
    this.facts = new RoomFacts(api, this.store, self.userId);
  }

  start(): void {
    const { client, store } = this;
    const selfId = client.userId;
    this.#endings.push(
      this.drafts.listen(),
      ...followOwnState(this),
      whenLeft(() => {
        this.#keepVisit();
        this.refresher.flush();
      }),
      this.#finishWhenGone(),
      this.passages.listen(),
      client.connection.subscribe(() => {
        const connection = client.connection.get();
        store.setState((state) => ({
          connection,
          wasOnline: state.wasOnline || connection.status === "online",
        }));
      }),
      client.on("welcome", (welcome) => {
        store.setState({ maxContent: welcome.maxContent });
        this.#catchUp();
      }),
      client.on("message", (message) => this.#message(message)),
      client.on("changed", (message) => this.search.changed(message)),
      client.on("refused", (change) => this.notify(describeRefusal(change, translatorNow()))),
      client.on("read", (mark) => {
        this.members.meet(mark.roomId, mark.userId);
        store.setState((state) => {
          const list = state.members.get(mark.roomId);
          const next = list && withMemberRead(list, mark);
          return next === undefined || next === list
            ? {}
            : { members: new Map(state.members).set(mark.roomId, next) };
        });
      }),
      client.on("typing", (signal) => {
        store.setState((state) => ({ typing: withTyping(state.typing, signal, selfId) }));
        if (signal.isTyping) {
          this.people.want(signal.userId);
        }
      }),
      client.on("presence", (presence) => {
        store.setState((state) => ({
          presence: new Map(state.presence).set(presence.userId, presence),
        }));
      }),
      client.on("people", (users) => {
        // An unknown user is fetched when shown, and from then on again after each reconnect.
        this.people.learn(users.filter(({ userId }) => store.getState().people.has(userId)));
      }),
      client.on("room", (change) => this.#changed(change)),
      client.on("error", report),
      store.subscribe((state, before) => {
        if (state.rooms !== before.rooms || state.members !== before.members) {
          this.#watchPresence();
        }
        for (const [roomId, { byId }] of state.members === before.members ? [] : state.members) {
          if (byId.size !== before.members.get(roomId)?.byId.size) {
            tellApart(byId.keys(), state.people.keys());
          }
        }
      }),
    );
    client.start();
    this.reads.resume();
    this.uploads.resume();
    store.setState({ connection: client.connection.get() });
    void this.rooms.load();
  }

  /** Ends the connection; what waits to be sent is kept for the next time. */
  close(): void {
    for (const end of this.#endings.splice(0)) {
      end();
    }
    void this.uploads.close();
    this.client.close();
  }

  /** Signs out everywhere in this browser, and forgets what it kept of this person. */
  async signOut(): Promise<void> {
    await this.client.changes.flush();
    await this.#onSignOut();
    this.drafts.clear();
    this.reads.clear();
    this.search.recent.clear();
    await this.uploads.forget();
    await this.client.forget();
    await this.#session.logout();
  }

  /** Changes how this person looks to others, and to themselves. */
  async changeProfile(change: (api: KodamaApi) => Promise<Self>): Promise<void> {
    const self = await change(this.client.api);
    this.store.setState({ self });
    this.people.learn([self]);
  }

  /**
   * Reads a room that somebody wants to see, and at the same time the messages with which it opens: its
   * newest, unless one is wanted or something is unread.
   */
  async lookFor(roomId: string, wantedSeq?: number): Promise<void> {
    if (this.#looking?.roomId === roomId) {
      await this.#looking.done;
      const { rooms, absent } = this.store.getState();
      if (rooms.has(roomId) || absent.has(roomId)) {
        return;
      }
    }
    const looking = { roomId, done: this.#look(roomId, wantedSeq) };
    this.#looking = looking;
    await looking.done;
    if (this.#looking === looking) {
      this.#looking = undefined;
    }
  }

  async #look(roomId: string, wantedSeq: number | undefined): Promise<void> {
    const expected = this.#expect(roomId, wantedSeq);
    await this.rooms.loadOne(roomId);
    if (this.#expected !== expected) {
      return;
    }
    const role = this.store.getState().rooms.get(roomId)?.role ?? null;
    const from = this.#openingOf(roomId, wantedSeq);
    if (role === null) {
      this.#expected = undefined;
      expected.timeline.close();
    } else if (from !== expected.from) {
      this.#expect(roomId, from);
    }
  }

  #expect(roomId: string, from: number | undefined) {
    this.#expected?.timeline.close();
    this.#expected = { timeline: this.client.timeline(roomId, from), from };
    return this.#expected;
  }

  #openingOf(roomId: string, wantedSeq: number | undefined): number | undefined {
    const room = this.store.getState().rooms.get(roomId);
    return wantedSeq ?? (room && room.unread > 0 ? room.readSeq + 1 : undefined);
  }

  /** A room as it is read: around a message that is wanted, from the first unread one on, or at its end. */
  timeline(roomId: string, wantedSeq?: number): Timeline {
    const from = this.#openingOf(roomId, wantedSeq);
    const expected = this.#expected;
    this.#expected = undefined;
    if (expected?.timeline.roomId === roomId && expected.from === from) {
      this.#timeline = expected.timeline;
    } else {
      expected?.timeline.close();
      this.#timeline = this.client.timeline(roomId, from);
    }
    return this.#timeline;
  }

  /** Does something, on the server as a rule, and says so where that was not possible. */
  async attempt(call: () => unknown): Promise<boolean> {
    try {
      await call();
      return true;
    } catch (error) {
      this.notify(describe(error, translatorNow()));
      return false;
    }
  }

  notify(text: string): void {
    this.store.setState({ notice: { key: ++this.#notices, text } });
  }

  /** A message of the room that is open. */
  #here(roomId: string, seq: number): Message | undefined {
    const messages = this.#timeline?.roomId === roomId ? this.#timeline.get().messages : [];
    // There are no gaps.
    return messages[seq - (messages[0]?.seq ?? 0)];
  }

  /** Nobody will be there to take back a deletion. */
  #finishWhenGone(): () => void {
    const gone = () => void this.client.changes.flush();
    addEventListener("pagehide", gone);
    return () => removeEventListener("pagehide", gone);
  }

  #keepVisit(): void {
    const state = this.store.getState();
    if (state.lastVisit === null) {
      const open = this.#timeline;
      keepLastVisit(state, open && { roomId: open.roomId, view: open.get() });
    }
  }

  /** After each connect: what may have been missed is read again. */
  #catchUp(): void {
    this.members.catchUp();
    this.search.retry();
    this.people.catchUp();
  }

  #message({ roomId, userId }: Message): void {
    this.members.meet(roomId, userId);
    this.store.setState((state) => ({
      typing: withTyping(state.typing, { roomId, userId, isTyping: false }, this.client.userId),
    }));
  }

  #changed(change: RoomChange): void {
    const { store } = this;
    const t = translatorNow();
    const before = store.getState().rooms.get(change.roomId);
    store.setState((state) => ({ rooms: withChange(state.rooms, change, this.client.userId) }));
    switch (change.change) {
      case "added":
      case "updated":
        store.setState((state) => {
          const absent = new Set(state.absent);
          return absent.delete(change.roomId) ? { absent } : {};
        });
        void this.rooms.loadOne(change.roomId);
        if (store.getState().members.has(change.roomId)) {
          void this.members.load(change.roomId);
        }
        return;
      case "removed":
      case "deleted":
        if (before && !this.rooms.isLeaving(change.roomId)) {
          const name = before.name ?? before.peer?.displayName ?? t("room.unnamed");
          this.notify(t(change.change === "removed" ? "room.removed" : "room.deleted", { name }));
        }
        store.setState((state) => {
          const members = new Map(state.members);
          return members.delete(change.roomId) ? { members } : {};
        });
    }
  }

  /** Those whose dots are on the screen or may soon be: direct partners, then known members. */
  #watchPresence(): void {
    const { rooms, members } = this.store.getState();
    const wanted = new Set<string>();
    for (const room of rooms.values()) {
      if (room.peer) {
        wanted.add(room.peer.userId);
      }
    }
    for (const list of members.values()) {
      for (const userId of list.byId.keys()) {
        wanted.add(userId);
      }
    }
    wanted.delete(this.client.userId);
    const ids = [...wanted].slice(0, MAX_WATCHED);
    const key = ids.join();
    if (key !== this.#watched) {
      this.#watched = key;
      this.client.watchPresence(ids);
    }
  }
}
