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
import { currentTranslator } from "../i18n/i18n";
import { describeError, describeRejection, reportUnhandled } from "../requests/errors";
import type { AvatarSource } from "../ui/avatars";
import { assignDistinctHues } from "../ui/userColor";
import { GroupMemberLoader } from "./store/groupMembers";
import { withMemberRead } from "./store/members";
import { Membership } from "./store/membership";
import { MentionStore } from "./store/mentions";
import { MessageCache } from "./store/messageCache";
import { ReadTracker } from "./store/readTracker";
import { Refresher, type Schedule } from "./store/refresher";
import { RoomList } from "./store/roomList";
import { withRoomChange } from "./store/rooms";
import { SavedMessageStore } from "./store/saved";
import { loadSnapshot, onPageLeave, saveSnapshot } from "./store/snapshot";
import { type ChatStore, createChatStore } from "./store/store";
import { ThreadStore } from "./store/threads";
import { withTyping } from "./store/typing";
import { syncUserState } from "./store/userState";
import { UserCache } from "./store/users";

/** Who missed more of a room than that, in an absence, reads it as history. */
const MAX_CATCH_UP = 500;
/** The protocol's limit of `watch_presence`. */
const MAX_WATCHED_USERS = 1_000;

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
  readonly reads: ReadTracker;
  readonly drafts: Drafts;
  readonly users: UserCache;
  readonly avatars: AvatarSource;
  readonly groupMembers: GroupMemberLoader;
  readonly rooms: RoomList;
  readonly members: Membership;
  readonly saved: SavedMessageStore;
  readonly messageCache: MessageCache;
  readonly threads: ThreadStore;
  readonly mentions: MentionStore;
  readonly search: MessageSearch;
  readonly uploads = new Uploads(this);
  readonly #session: Session;
  readonly #onSignOut: () => unknown;
  readonly #cleanups: (() => void)[] = [];
  /** The one that was opened last. */
  #timeline: Timeline | null = null;
  /** Of a room that is being looked for, and where it will be opened; undefined at its end. */
  #expected: { readonly timeline: Timeline; readonly from: number | undefined } | undefined;
  #looking: { readonly roomId: string; readonly done: Promise<void> } | undefined;
  #watched = "";
  #toastCount = 0;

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
    this.reads = new ReadTracker(this, self.userId);
    this.store = createChatStore(self, loadSnapshot(self.userId));
    this.drafts = new Drafts(self.userId);
    this.users = new UserCache(api, this.store);
    this.avatars = {
      of: (userId) => {
        const path = this.store.getState().users.get(userId)?.pictureUrl;
        return path && `${api.baseUrl}${path}`;
      },
      subscribe: this.store.subscribe,
    };
    this.rooms = new RoomList(api, this.store, this.users, refresher, (room) => {
      this.reads.confirm(room.roomId, room.readSeq);
      return this.reads.applyTo(room);
    });
    this.members = new Membership(api, this.store, this.users, this.rooms);
    this.messageCache = new MessageCache(this.client, (roomId, seq) =>
      this.#loadedMessage(roomId, seq),
    );
    this.threads = new ThreadStore(api, changes, self.userId, refresher);
    this.mentions = new MentionStore(api, self.userId, refresher);
    this.search = new MessageSearch(api, self.userId);
    this.saved = new SavedMessageStore(api, changes, refresher);
    this.groupMembers = new GroupMemberLoader(api, this.store, self.userId);
  }

  start(): void {
    const { client, store } = this;
    const selfId = client.userId;
    this.#cleanups.push(
      this.drafts.listen(),
      ...syncUserState(this),
      onPageLeave(() => {
        this.#saveSnapshot();
        this.refresher.flush();
      }),
      this.#flushOnPageHide(),
      this.messageCache.listen(),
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
      client.on("message", (message) => this.#onMessage(message)),
      client.on("changed", (message) => this.search.changed(message)),
      client.on("refused", (change) => this.notify(describeRejection(change, currentTranslator()))),
      client.on("read", (mark) => {
        this.members.ensureMember(mark.roomId, mark.userId);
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
          this.users.request(signal.userId);
        }
      }),
      client.on("presence", (presence) => {
        store.setState((state) => ({
          presence: new Map(state.presence).set(presence.userId, presence),
        }));
      }),
      client.on("people", (users) => {
        // An unknown user is fetched when shown, and from then on again after each reconnect.
        this.users.update(users.filter(({ userId }) => store.getState().users.has(userId)));
      }),
      client.on("room", (change) => this.#onRoomChange(change)),
      client.on("error", reportUnhandled),
      store.subscribe((state, before) => {
        if (state.rooms !== before.rooms || state.members !== before.members) {
          this.#watchPresence();
        }
        for (const [roomId, { byId }] of state.members === before.members ? [] : state.members) {
          if (byId.size !== before.members.get(roomId)?.byId.size) {
            assignDistinctHues(byId.keys(), state.users.keys());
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
    for (const end of this.#cleanups.splice(0)) {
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
    await this.uploads.clear();
    await this.client.forget();
    await this.#session.logout();
  }

  /** Changes how this person looks to others, and to themselves. */
  async changeProfile(change: (api: KodamaApi) => Promise<Self>): Promise<void> {
    const self = await change(this.client.api);
    this.store.setState({ self });
    this.users.update([self]);
  }

  /**
   * Reads a room that somebody wants to see, and at the same time the messages with which it opens: its
   * newest, unless one is wanted or something is unread.
   */
  async lookFor(roomId: string, targetSeq?: number): Promise<void> {
    if (this.#looking?.roomId === roomId) {
      await this.#looking.done;
      const { rooms, missingRooms } = this.store.getState();
      if (rooms.has(roomId) || missingRooms.has(roomId)) {
        return;
      }
    }
    const looking = { roomId, done: this.#look(roomId, targetSeq) };
    this.#looking = looking;
    await looking.done;
    if (this.#looking === looking) {
      this.#looking = undefined;
    }
  }

  async #look(roomId: string, targetSeq: number | undefined): Promise<void> {
    const expected = this.#expect(roomId, targetSeq);
    await this.rooms.loadOne(roomId);
    if (this.#expected !== expected) {
      return;
    }
    const role = this.store.getState().rooms.get(roomId)?.role ?? null;
    const from = this.#openingOf(roomId, targetSeq);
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

  #openingOf(roomId: string, targetSeq: number | undefined): number | undefined {
    const room = this.store.getState().rooms.get(roomId);
    return targetSeq ?? (room && room.unread > 0 ? room.readSeq + 1 : undefined);
  }

  /** A room as it is read: around a message that is wanted, from the first unread one on, or at its end. */
  timeline(roomId: string, targetSeq?: number): Timeline {
    const from = this.#openingOf(roomId, targetSeq);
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
      this.notify(describeError(error, currentTranslator()));
      return false;
    }
  }

  notify(text: string): void {
    this.store.setState({ toast: { key: ++this.#toastCount, text } });
  }

  /** A message of the room that is open. */
  #loadedMessage(roomId: string, seq: number): Message | undefined {
    const messages = this.#timeline?.roomId === roomId ? this.#timeline.get().messages : [];
    // There are no gaps.
    return messages[seq - (messages[0]?.seq ?? 0)];
  }

  /** Nobody will be there to take back a deletion. */
  #flushOnPageHide(): () => void {
    const gone = () => void this.client.changes.flush();
    addEventListener("pagehide", gone);
    return () => removeEventListener("pagehide", gone);
  }

  #saveSnapshot(): void {
    const state = this.store.getState();
    if (state.snapshot === null) {
      const open = this.#timeline;
      saveSnapshot(state, open && { roomId: open.roomId, view: open.get() });
    }
  }

  /** After each connect: what may have been missed is read again. */
  #catchUp(): void {
    this.members.catchUp();
    this.search.retry();
    this.users.catchUp();
  }

  #onMessage({ roomId, userId }: Message): void {
    this.members.ensureMember(roomId, userId);
    this.store.setState((state) => ({
      typing: withTyping(state.typing, { roomId, userId, isTyping: false }, this.client.userId),
    }));
  }

  #onRoomChange(change: RoomChange): void {
    const { store } = this;
    const t = currentTranslator();
    const before = store.getState().rooms.get(change.roomId);
    store.setState((state) => ({ rooms: withRoomChange(state.rooms, change, this.client.userId) }));
    switch (change.change) {
      case "added":
      case "updated":
        store.setState((state) => {
          const missing = new Set(state.missingRooms);
          return missing.delete(change.roomId) ? { missingRooms: missing } : {};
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
    const userIds = new Set<string>();
    for (const room of rooms.values()) {
      if (room.peer) {
        userIds.add(room.peer.userId);
      }
    }
    for (const list of members.values()) {
      for (const userId of list.byId.keys()) {
        userIds.add(userId);
      }
    }
    userIds.delete(this.client.userId);
    const ids = [...userIds].slice(0, MAX_WATCHED_USERS);
    const key = ids.join();
    if (key !== this.#watched) {
      this.#watched = key;
      this.client.watchPresence(ids);
    }
  }
}
