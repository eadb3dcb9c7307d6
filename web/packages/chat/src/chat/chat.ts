import {
  type ClientOptions,
  type KodamaApi,
  KodamaClient,
  type Self,
  type TimelineStore,
} from "@kodama/client";
import type { AvatarSource } from "@kodama/ui";
import { isAttending, onPageLeave } from "@kodama/ui/browser";
import { currentTranslator } from "@kodama/ui/i18n";
import { describeError, reportReconnect } from "@kodama/ui/requests";
import { epochStore } from "./epochStore";
import { applyEvents } from "./store/events";
import { Membership } from "./store/membership";
import { MentionStore } from "./store/mentions";
import { MessageCache } from "./store/messageCache";
import { syncProfiles } from "./store/profileChanges";
import { ReadTracker } from "./store/readTracker";
import { Refresher, type Schedule } from "./store/refresher";
import { RoomCache } from "./store/roomCache";
import { RoomList } from "./store/roomList";
import { SavedMessageStore } from "./store/saved";
import { trackSlowMode } from "./store/slowMode";
import { type ChatStore, createChatStore, type Toast } from "./store/store";
import { ThreadStore } from "./store/threads";
import { syncUserState } from "./store/userState";
import { UserCache } from "./store/users";
import { WideMentions } from "./store/wideMentions";
import { TimelineLoader } from "./timelineLoader";

/** After a disconnect, a room with more missed messages than this is loaded as history instead. */
const MAX_CATCH_UP = 500;

/** Ties a feature's state to the lifecycle of a chat. */
export interface ChatPlugin {
  /** Called after the client has started. Returns the functions to call when the chat closes. */
  start(chat: Chat): (() => void)[];
  /** Returns the storage for retained timelines. Called while the chat is being constructed. */
  timelineStore?(chat: Chat): TimelineStore;
  /** Saves what it can, and counts the user's work in all tabs that `signOut` would still destroy. */
  countUnsynced?(chat: Chat): Promise<number>;
  /** Deletes the user's data from this browser. Sign-out waits for a returned promise. */
  signOut?(chat: Chat): unknown;
}

/** A `Session`, or the `TokenSession` of an application that signs its users out itself. */
type ChatSession = ClientOptions["session"] & { logout?(): Promise<unknown> };

/** Overrides the client's options. Tests also replace the timers. */
interface ChatOptions extends Partial<ClientOptions> {
  readonly schedule?: Schedule;
  readonly inlinesReplies?: boolean;
}

/**
 * The chat of one signed-in user in one tab: the live connection and the state that the UI shows.
 * Events are applied to the store in arrival order. Data that events do not fully carry is fetched
 * from the HTTP API, and again when it may have changed.
 */
export class Chat {
  readonly client: KodamaClient;
  readonly store: ChatStore;
  readonly refresher: Refresher;
  readonly reads: ReadTracker;
  readonly users: UserCache;
  readonly avatars: AvatarSource;
  readonly rooms: RoomList;
  readonly members: Membership;
  readonly roomCache: RoomCache = new RoomCache(this);
  readonly saved: SavedMessageStore;
  readonly messageCache: MessageCache;
  readonly threads: ThreadStore;
  readonly mentions: MentionStore;
  readonly wideMentions: WideMentions = new WideMentions(this);
  readonly timelines: TimelineLoader;
  /** Whether threads are turned off, so that a room shows their replies among its messages. */
  readonly inlinesReplies: boolean;
  readonly #plugins: readonly ChatPlugin[];
  readonly #session: ChatSession;
  readonly #onSignOut: () => unknown;
  readonly #cleanups: (() => void)[] = [];
  #toastCount = 0;
  #focused = "";

  /** `onSignOut` is called and awaited when the user signs out explicitly. */
  constructor(
    session: ChatSession,
    self: Self,
    onSignOut: () => unknown = () => undefined,
    plugins: readonly ChatPlugin[] = [],
    options: ChatOptions = {},
  ) {
    this.#session = session;
    this.#plugins = plugins;
    this.#onSignOut = onSignOut;
    this.inlinesReplies = !!options.inlinesReplies;
    this.client = new KodamaClient({
      session,
      maxCatchUp: MAX_CATCH_UP,
      features: ["state", "focus", "sidebar", "calls", "ephemeral"],
      head: true,
      profiles: true,
      mentions: true,
      cursors: epochStore,
      isShown: isAttending,
      ...options,
    });
    const { api, changes, connection } = this.client;
    const refresher = new Refresher(() => connection.get().status === "online", options.schedule);
    this.refresher = refresher;
    this.reads = new ReadTracker(this, self.userId);
    this.store = createChatStore(self);
    this.users = new UserCache(api, this.store, (ids) => this.client.watchProfiles(ids));
    this.avatars = {
      of: (userId) => {
        const path = this.store.getState().users.get(userId)?.pictureUrl;
        return path && `${api.baseUrl}${path}`;
      },
      subscribe: this.store.subscribe,
    };
    this.threads = new ThreadStore(api, changes, refresher);
    this.rooms = new RoomList(api, this.store, this.users, this.threads, refresher, (room) => {
      this.reads.confirm(room.roomId, room.readSeq);
      return this.reads.applyTo(room);
    });
    this.members = new Membership(api, this.store, this.users, this.rooms);
    this.timelines = new TimelineLoader(this.client, this.store, this.rooms, {
      skipReplies: !this.inlinesReplies,
      fetchPage: this.roomCache.fetchPage,
      store: plugins.find((plugin) => plugin.timelineStore)?.timelineStore?.(this),
    });
    this.messageCache = new MessageCache(
      this.client,
      (roomId, seq) => this.timelines.findMessage(roomId, seq),
      (authors) => this.users.update(authors),
    );
    this.mentions = new MentionStore(api, self.userId, refresher);
    this.saved = new SavedMessageStore(api, changes, refresher);
  }

  start(): void {
    const { client, store } = this;
    this.#cleanups.push(
      ...syncUserState(this),
      ...syncProfiles(this),
      ...this.roomCache.listen(),
      onPageLeave(() => this.refresher.flush()),
      this.#flushOnPageHide(),
      this.#reportReconnects(),
      this.messageCache.listen(),
      ...applyEvents(this),
      ...trackSlowMode(client, store),
    );
    client.start();
    this.reads.resume();
    this.#cleanups.push(...this.#plugins.flatMap((plugin) => plugin.start(this)));
    store.setState({ connection: client.connection.get() });
    void this.rooms.load();
  }

  /** Closes the connection. Unsent messages are kept for the next visit. */
  close(): void {
    for (const end of this.#cleanups.splice(0)) {
      end();
    }
    this.client.close();
  }

  /** Saves pending work, and counts the items that have not reached the server. Call it before `signOut`. */
  async countUnsynced(): Promise<number> {
    const counts = await Promise.all([
      this.client.changes.flush().then(() => this.client.countUnsent()),
      ...this.#plugins.map((plugin) => plugin.countUnsynced?.(this) ?? 0),
    ]);
    return counts.reduce((sum, count) => sum + count);
  }

  /** Signs out in all tabs of this browser and clears the user's local data. */
  async signOut(): Promise<void> {
    await this.client.changes.flush();
    await this.#onSignOut();
    this.reads.clear();
    await Promise.all(this.#plugins.map((plugin) => plugin.signOut?.(this)));
    await this.client.forget();
    await this.#session.logout?.();
  }

  /**
   * Focuses a room and keeps its members, pins and events current. Call the returned function when
   * the room is no longer shown.
   */
  show(roomId: string): () => void {
    const hide = this.members.show(roomId);
    // Focus first, so that no read marker is lost between the response and the live frames.
    this.#updateFocus();
    this.roomCache.show(roomId);
    return () => {
      hide();
      // Deferred, so that a switch to another room sends one frame.
      queueMicrotask(() => this.#updateFocus());
    };
  }

  #updateFocus(): void {
    const { shownRoomIds } = this.members;
    if (shownRoomIds.join() !== this.#focused) {
      this.#focused = shownRoomIds.join();
      this.client.focus(shownRoomIds);
    }
  }

  /** Updates the user's profile on the server and in the store. */
  async changeProfile(change: (api: KodamaApi) => Promise<Self>): Promise<void> {
    const self = await change(this.client.api);
    this.store.setState({ self });
    this.users.update([self]);
  }

  /** Runs an action, usually a request, and shows a notice if it fails. */
  async attempt(call: () => unknown): Promise<boolean> {
    try {
      await call();
      return true;
    } catch (error) {
      this.notify(describeError(error, currentTranslator()));
      return false;
    }
  }

  notify(text: string, action?: Toast["action"]): void {
    this.store.setState({ toast: { key: ++this.#toastCount, text, action } });
  }

  #reportReconnects(): () => void {
    const { connection } = this.client;
    let wasInterrupted = false;
    return connection.subscribe(() => {
      const { status } = connection.get();
      if (status === "online" && wasInterrupted) {
        reportReconnect();
      }
      // Only a first attempt that succeeds is not a reconnect.
      wasInterrupted ||= status === "online" || status === "waiting";
    });
  }

  /**
   * Flushes pending changes when the page closes, because a deletion can no longer be undone then.
   */
  #flushOnPageHide(): () => void {
    const gone = () => void this.client.changes.flush();
    addEventListener("pagehide", gone);
    return () => removeEventListener("pagehide", gone);
  }
}
