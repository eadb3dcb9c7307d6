import {
  isGroupMessage,
  type KodamaApi,
  type NewRoom,
  ProblemError,
  type Room,
  type User,
} from "@kodama/client";
import type { Refresher } from "./refresher";
import { mergeRoom, withoutRoom } from "./rooms";
import type { ChatStore } from "./store";
import type { ThreadStore } from "./threads";
import type { UserCache } from "./users";

const SEARCH_LIMIT = 20;
/** The counts cover the loaded rooms, so at least this many are loaded without scrolling. */
const MIN_LOADED_ROOMS = 1_000;
const DEFAULT_PAGE_SIZE = 100;
const MAX_PAGE_SIZE = 500;

/** Loads the user's rooms into the store, and creates, joins and leaves rooms. */
export class RoomList {
  /** Set if the first screen needs all rooms. */
  skipsShortPage = false;
  /** By room: the last queued request for a change that the store already shows. Responses lack that change. */
  readonly unsaved = new Map<string, Promise<unknown>>();
  readonly #api: KodamaApi;
  readonly #store: ChatStore;
  readonly #users: UserCache;
  /** Rooms that this tab is leaving or deleting, which need no notice. */
  readonly #leaving = new Set<string>();

  readonly #threads: ThreadStore;
  readonly #refresher: Refresher;
  readonly #withPendingReads: (room: Room) => Room;
  #listRequest: Promise<unknown> | undefined;
  #isLoaded = false;
  #needsAll = false;
  /** Orders requests and events. */
  #clock = 0;
  /** By room: when the last event changed it, and when the request for its stored state began. */
  readonly #changedAt = new Map<string, number>();
  readonly #fetchedAt = new Map<string, number>();

  constructor(
    api: KodamaApi,
    store: ChatStore,
    users: UserCache,
    threads: ThreadStore,
    refresher: Refresher,
    withPendingReads: (room: Room) => Room,
  ) {
    this.#threads = threads;
    this.#refresher = refresher;
    this.#withPendingReads = withPendingReads;
    this.#api = api;
    this.#store = store;
    this.#users = users;
  }

  /** Shows the rooms of the offline copy until the whole list has been fetched. */
  restore(stored: readonly Room[]): void {
    const added = stored.filter(({ roomId }) => !this.#isLoaded && !this.#fetchedAt.has(roomId));
    this.#store.setState(({ rooms }) => ({
      rooms: new Map([...added.map((room) => [room.roomId, room] as const), ...rooms]),
      storedRooms: new Set(added.map(({ roomId }) => roomId)),
    }));
  }

  /** Whether this tab initiated leaving or deleting the room. */
  isLeaving(roomId: string): boolean {
    return this.#leaving.has(roomId);
  }

  /** An event changed the room, so responses in flight are stale. */
  touch(roomId: string): void {
    this.#changedAt.set(roomId, ++this.#clock);
  }

  /** The room changed in a way that only the server knows. */
  invalidate(roomId: string): void {
    this.touch(roomId);
    this.#refetch(roomId);
  }

  /** The user's threads in the room changed, and with them the room's counts. */
  invalidateThreads(roomId: string): void {
    this.#threads.invalidate(roomId);
    this.invalidate(roomId);
  }

  /** Fetches the room soon, unless the user reads it to its end first. */
  verifyUnreadCount(roomId: string, isInDoubt: boolean): void {
    const key = `count ${roomId}`;
    if (isInDoubt) {
      this.#refresher.enqueue(key, () => this.loadOne(roomId));
    } else {
      this.#refresher.cancel(key);
    }
  }

  /** Fetches the room list. A failure is retried. */
  async load(): Promise<void> {
    // The list replaces the waiting requests for single rooms, of which a bulk change causes hundreds.
    for (const { roomId, role } of this.#store.getState().rooms.values()) {
      if (role !== null) {
        this.#refresher.cancel(`room ${roomId}`);
      }
    }
    this.#listRequest = this.#refresher.runNow("rooms", this.#fetchAll).catch(() => {
      this.#store.setState((state) => ({
        roomsStatus: state.roomsStatus === "ready" ? "ready" : "failed",
      }));
    });
    await this.#listRequest;
  }

  /** Loads a room unless it is known once the room list has arrived. */
  async loadUnlisted(roomId: string): Promise<void> {
    await this.#listRequest;
    if (!this.#store.getState().rooms.has(roomId)) {
      await this.loadOne(roomId);
    }
  }

  /** Loads all pages of the room list, now and after each reconnect. A failure is retried. */
  loadAll(): void {
    if (!this.#needsAll && this.#store.getState().roomsCursor !== undefined) {
      void this.load();
    }
    this.#needsAll = true;
  }

  loadSoon(): void {
    this.#refresher.enqueue("rooms", this.#fetchAll);
  }

  readonly #fetchAll = async (): Promise<void> => {
    const store = this.#store;
    const { rooms, roomsStatus } = store.getState();
    const requested = Math.max(MIN_LOADED_ROOMS, rooms.size);
    // A page load starts with a short page, so that the first rooms show sooner.
    const isLong = roomsStatus === "ready" ? rooms.size >= DEFAULT_PAGE_SIZE : this.skipsShortPage;
    const listed = new Set<string>();
    let cursor: string | undefined;
    do {
      const accept = this.#begin();
      const page = await this.#api.rooms(cursor || isLong ? { cursor, limit: MAX_PAGE_SIZE } : {});
      accept(page.rooms, true);
      cursor = page.nextCursor;
      for (const { roomId } of page.rooms) {
        listed.add(roomId);
      }
    } while (cursor !== undefined && (this.#needsAll || listed.size < requested));
    this.#isLoaded = true;
    store.setState(({ rooms, storedRooms }) => ({
      roomsCursor: cursor,
      hasAllRooms: cursor === undefined,
      rooms: [...storedRooms].reduce(withoutRoom, rooms),
      storedRooms: new Set(),
    }));
    for (const { roomId, role } of store.getState().rooms.values()) {
      if (role !== null && !listed.has(roomId)) {
        this.#refetch(roomId); // The user may have left it.
      }
    }
  };

  /** Loads the next page of the room list, if there is one. */
  async loadMore(): Promise<void> {
    const cursor = this.#store.getState().roomsCursor;
    if (cursor === undefined) {
      return;
    }
    const accept = this.#begin();
    const page = await this.#api.rooms({ cursor });
    accept(page.rooms);
    if (this.#store.getState().roomsCursor === cursor) {
      this.#store.setState({ roomsCursor: page.nextCursor, hasAllRooms: !page.nextCursor });
    }
  }

  /** Searches by name if rooms or members of group messages are not loaded, and adds the results. */
  async find(query: string, signal: AbortSignal): Promise<readonly Room[]> {
    const { roomsCursor, rooms: loaded, groupMembers } = this.#store.getState();
    const lacksMembers = (room: Room) =>
      isGroupMessage(room) && room.membersCount > (groupMembers.get(room.roomId)?.length ?? 0) + 1;
    if (roomsCursor === undefined && ![...loaded.values()].some(lacksMembers)) {
      return [];
    }
    const accept = this.#begin();
    const { rooms } = await this.#api.rooms({ query, limit: SEARCH_LIMIT }, { signal });
    accept(rooms);
    return rooms;
  }

  /**
   * Loads one room. A room that does not exist for this user is marked as absent. A failure is
   * retried.
   */
  async loadOne(roomId: string): Promise<void> {
    await this.#refresher
      .runNow(`room ${roomId}`, () => this.#fetchOne(roomId))
      .catch(() => undefined);
  }

  #refetch(roomId: string): void {
    this.verifyUnreadCount(roomId, false);
    this.#refresher.enqueue(`room ${roomId}`, () => {
      // While a change is unsaved, a request would only delay it: the response would be discarded.
      const saved = this.unsaved.get(roomId);
      return saved ? saved.then(() => this.#refetch(roomId)) : this.#fetchOne(roomId);
    });
  }

  async #fetchOne(roomId: string): Promise<void> {
    const accept = this.#begin();
    const startedAt = this.#clock;
    try {
      accept([await this.#threads.fetchRoom(roomId)]);
    } catch (error) {
      // Checks the error code rather than the status, because a proxy without a backend may also
      // return 404.
      const isAbsent =
        error instanceof ProblemError && (error.code === "not_found" || error.code === "invalid");
      const newest = Math.max(this.#changedAt.get(roomId) ?? 0, this.#fetchedAt.get(roomId) ?? 0);
      if (!isAbsent || newest > startedAt) {
        throw error;
      }
      this.#fetchedAt.set(roomId, startedAt);
      this.#store.setState((state) => ({
        rooms: withoutRoom(state.rooms, roomId),
        missingRooms: new Set(state.missingRooms).add(roomId),
      }));
    }
  }

  /**
   * Call before a request. Returns the function that stores the rooms of its response. A room that an event
   * has changed in the meantime is fetched again.
   */
  #begin(): (fresh: readonly Room[], isList?: boolean) => void {
    const store = this.#store;
    const startedAt = ++this.#clock;
    const before = store.getState().rooms;
    return (fresh, isList) => {
      const state = store.getState();
      const rooms = new Map(state.rooms);
      const storedRooms = new Set(state.storedRooms);
      const missing = new Set(state.missingRooms);
      let { groupMembers } = state;
      const profiles: User[] = [];
      for (const { peers, ...room } of fresh) {
        const { roomId } = room;
        if ((this.#fetchedAt.get(roomId) ?? 0) > startedAt) {
          continue;
        }
        const known = rooms.get(roomId);
        const isStale = this.unsaved.has(roomId) || (this.#changedAt.get(roomId) ?? 0) > startedAt;
        const isBehind = known !== before.get(roomId) && (known?.lastSeq ?? 0) > room.lastSeq;
        if (isStale || isBehind) {
          this.#refetch(roomId);
        }
        if (isStale && before.has(roomId) && !storedRooms.has(roomId)) {
          continue;
        }
        this.#fetchedAt.set(roomId, startedAt);
        missing.delete(roomId);
        storedRooms.delete(roomId);
        if (peers) {
          groupMembers = new Map(groupMembers).set(
            roomId,
            peers.map(({ userId }) => userId),
          );
          profiles.push(...peers);
        }
        const next = this.#withPendingReads(room);
        rooms.set(roomId, isBehind ? mergeRoom(known, next) : next);
      }
      store.setState({
        rooms,
        storedRooms,
        missingRooms: missing,
        groupMembers,
        ...(isList && { roomsStatus: "ready" }),
      });
      this.#users.update([
        ...profiles,
        ...fresh.flatMap(({ roomId }) => rooms.get(roomId)?.peer ?? []),
      ]);
    };
  }

  /** Reuses a group message of the same users, and rejects a channel whose name is taken. */
  create(room: NewRoom & { readonly membersManage?: boolean }): Promise<Room> {
    const equalRights = isGroupMessage({ ...room, name: room.name ?? null }) || undefined;
    return this.#put(this.#api.createRoom({ ...room, unique: true, equalRights }));
  }

  async direct(user: User): Promise<Room> {
    // The server rejects this request for a blocked user, although their room stays readable.
    const { blocked, rooms } = this.#store.getState();
    const existing =
      blocked.has(user.userId) &&
      [...rooms.values()].find(({ peer }) => peer?.userId === user.userId);
    return existing || this.create({ roomType: "direct", memberIds: [user.userId] });
  }

  async join(roomId: string): Promise<void> {
    this.#leaving.delete(roomId);
    await this.#api.join(roomId);
    await this.loadOne(roomId);
  }

  async leave(roomId: string): Promise<void> {
    await this.#quietly(roomId, () => this.#api.leave(roomId));
  }

  async rename(roomId: string, name: string): Promise<void> {
    await this.#put(this.#api.updateRoom(roomId, { name }));
  }

  async archive(roomId: string, archived: boolean): Promise<void> {
    await this.#put(this.#api.updateRoom(roomId, { archived }));
  }

  async update(
    roomId: string,
    change: Pick<Room, "slowModeS" | "topic" | "postsFrom"> & {
      readonly membersManage?: boolean;
      readonly makePrivate?: true;
    },
  ): Promise<void> {
    await this.#put(this.#api.updateRoom(roomId, change));
  }

  async delete(roomId: string): Promise<void> {
    await this.#quietly(roomId, () => this.#api.deleteRoom(roomId));
  }

  /** Leaves or deletes a room without showing a notice. */
  async #quietly(roomId: string, giveUp: () => Promise<void>): Promise<void> {
    this.#leaving.add(roomId);
    try {
      await giveUp();
    } catch (error) {
      this.#leaving.delete(roomId);
      throw error;
    }
    if (this.#store.getState().rooms.has(roomId)) {
      // The event has not arrived yet, or the user has been added again.
      this.invalidate(roomId);
      this.#store.setState((state) => ({ rooms: withoutRoom(state.rooms, roomId) }));
    }
  }

  /** The response to a change lacks the user's counts and settings, so the room is fetched. */
  async #put(request: Promise<Room>): Promise<Room> {
    const room = await request;
    await this.loadOne(room.roomId);
    return room;
  }
}
