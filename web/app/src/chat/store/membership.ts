import type { KodamaApi, ReadMark, Role, User } from "@kodama/client";
import {
  type MemberList,
  NO_MEMBERS,
  retainMembers,
  SMALL_ROOM,
  withMemberRead,
  withMembers,
} from "./members";
import type { RoomList } from "./roomList";
import type { ChatStore } from "./store";
import type { UserCache } from "./users";

const PAGE_SIZE = 500;
/** A room that exceeds one page loads only this many members, unless its member list is shown. */
const SAMPLE_SIZE = 100;
/** The member list shows at most this many members. The others can be found by search. */
const MAX_MEMBERS = 2_000;

/** Loads room members into the store, and adds, updates and removes them. */
export class Membership {
  readonly #api: KodamaApi;
  readonly #store: ChatStore;
  readonly #users: UserCache;
  readonly #rooms: RoomList;
  /** The room and user pairs that have already triggered a reload of the member list. */
  readonly #checked = new Set<string>();
  /** The rooms whose members are loaded and unchanged. Their read markers may be outdated. */
  readonly #current = new Set<string>();
  /** The read markers received since the room was opened, which a response in flight may lack. */
  readonly #liveMarks = new Map<string, ReadMark>();
  /** Messages of the shown room up to this `seq` may have been read while it was not in focus. */
  #unverifiedSeq = 0;
  shownRoomId: string | undefined;

  constructor(api: KodamaApi, store: ChatStore, users: UserCache, rooms: RoomList) {
    this.#api = api;
    this.#store = store;
    this.#users = users;
    this.#rooms = rooms;
  }

  /**
   * Sets the room on screen. A small room shows every member's read marker, so it is always
   * reloaded. A larger one is reloaded only if it has changed, or by `verifyUnread`.
   */
  show(roomId: string | undefined): void {
    this.shownRoomId = roomId;
    this.#liveMarks.clear();
    const room = roomId && this.#store.getState().rooms.get(roomId);
    if (room) {
      this.#unverifiedSeq = room.lastSeq;
      if (room.membersCount <= SMALL_ROOM || !this.#current.has(roomId)) {
        void this.load(roomId);
      }
    }
  }

  /** Reloads the shown room's read markers if a message that appears unread may have been read. */
  verifyUnread(roomId: string, seq: number): void {
    if (roomId === this.shownRoomId && seq <= this.#unverifiedSeq) {
      void this.load(roomId);
    }
  }

  /** Applies another user's read marker. */
  onRead(mark: ReadMark): void {
    const { roomId, userId, seq } = mark;
    if (roomId === this.shownRoomId && seq > (this.#liveMarks.get(userId)?.seq ?? 0)) {
      this.#liveMarks.set(userId, mark);
    }
    this.ensureMember(roomId, userId);
    const list = this.#store.getState().members.get(roomId);
    const next = list && withMemberRead(list, mark);
    if (next && next !== list) {
      this.#putMembers(roomId, next);
    }
  }

  /** Loads a room's members, up to the limit. */
  async load(roomId: string): Promise<void> {
    const store = this.#store;
    const seen = new Set<string>();
    const { rooms, listedRoomId } = store.getState();
    const isSample = (rooms.get(roomId)?.membersCount ?? 0) > PAGE_SIZE && roomId !== listedRoomId;
    const limit = isSample ? SAMPLE_SIZE : PAGE_SIZE;
    this.#current.add(roomId);
    if (roomId === this.shownRoomId) {
      this.#unverifiedSeq = 0;
    }
    try {
      let cursor: string | undefined;
      do {
        const page = await this.#api.members(roomId, { limit, cursor });
        cursor = page.nextCursor;
        for (const member of page.members) {
          seen.add(member.userId);
        }
        this.#users.update(page.members);
        const known = store.getState().members.get(roomId) ?? NO_MEMBERS;
        const loaded = withMembers(
          { ...known, hasGuests: page.hasGuests },
          page.members,
          cursor === undefined,
        );
        const marks = [...this.#liveMarks.values()].filter((mark) => mark.roomId === roomId);
        this.#putMembers(roomId, marks.reduce(withMemberRead, loaded));
      } while (cursor !== undefined && !isSample && seen.size < MAX_MEMBERS);
      const list = store.getState().members.get(roomId);
      if (list && !isSample) {
        // Previously loaded members who are missing from the response have left.
        this.#putMembers(roomId, retainMembers(list, seen));
      }
    } catch {
      this.#current.delete(roomId);
      const { members, rooms } = store.getState();
      const known = members.get(roomId);
      // A room that was just removed needs no error state.
      if (known?.status !== "ready" && rooms.has(roomId)) {
        this.#putMembers(roomId, { ...(known ?? NO_MEMBERS), status: "failed" });
      }
    }
  }

  /** Reloads a room and its members. */
  async refresh(roomId: string): Promise<void> {
    await Promise.all([this.#rooms.loadOne(roomId), this.load(roomId)]);
  }

  async invite(roomId: string, users: readonly User[]): Promise<void> {
    for (const user of users) {
      await this.#api.putMember(roomId, user.userId, "member");
    }
    await this.refresh(roomId);
    // The loaded part of a large room may not include the new members.
    const list = this.#store.getState().members.get(roomId);
    if (list && !list.complete) {
      const added = users.map((user) => ({ ...user, role: "member" as const, readSeq: 0 }));
      this.#putMembers(roomId, withMembers(list, added, false));
    }
  }

  async setRole(roomId: string, userId: string, role: Role): Promise<void> {
    await this.#api.putMember(roomId, userId, role);
    await this.refresh(roomId);
  }

  async setDirect(roomId: string, userId: string, direct: boolean): Promise<void> {
    await this.#api.setDirectMembership(roomId, userId, direct);
    await this.load(roomId);
  }

  async remove(roomId: string, userId: string): Promise<void> {
    await this.#api.removeMember(roomId, userId);
    await this.refresh(roomId);
  }

  /** Invalidates all member lists after a reconnect. */
  catchUp(): void {
    this.#checked.clear();
    for (const roomId of new Set([...this.#current, ...this.#store.getState().members.keys()])) {
      this.invalidate(roomId);
    }
  }

  /**
   * Reloads a room's members when it is next shown. The shown room is reloaded now, and so is an
   * unnamed group, whose members are its name in the sidebar.
   */
  invalidate(roomId: string): void {
    const { rooms, members } = this.#store.getState();
    const room = rooms.get(roomId);
    const isUnnamed = room?.roomType === "group" && room.name === null && members.has(roomId);
    this.#current.delete(roomId);
    if (room && (roomId === this.shownRoomId || isUnnamed)) {
      void this.load(roomId);
    }
  }

  /**
   * Reloads a complete member list when a user who is not on it is active in the room. Such a user
   * has joined since, and the server notifies only the joining user.
   */
  ensureMember(roomId: string, userId: string): void {
    const list = this.#store.getState().members.get(roomId);
    const pair = `${roomId} ${userId}`;
    if (list?.complete && !list.byId.has(userId) && !this.#checked.has(pair)) {
      this.#checked.add(pair);
      void this.refresh(roomId);
    }
  }

  #putMembers(roomId: string, list: MemberList): void {
    this.#store.setState((state) => ({ members: new Map(state.members).set(roomId, list) }));
  }
}
