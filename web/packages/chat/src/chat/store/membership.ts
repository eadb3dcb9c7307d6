import type { KodamaApi, MemberPage, ReadMark, Role, User } from "@kodama/client";
import {
  INCLUDED_MEMBERS,
  LARGE_ROOM,
  type MemberList,
  NO_MEMBERS,
  retainMembers,
  withMemberRead,
  withMembers,
} from "./members";
import type { RoomList } from "./roomList";
import type { ChatStore } from "./store";
import type { UserCache } from "./users";

const PAGE_SIZE = 500;
/** The member list shows at most this many members. The others can be found by search. */
const MAX_MEMBERS = 2_000;

interface ShownRoom {
  readonly roomId: string;
  /** The users who have already triggered a reload of its members. */
  readonly checked: Set<string>;
  /** The read markers received since it was opened, which a response in flight may lack. */
  readonly liveMarks: Map<string, ReadMark>;
}

/** Loads room members into the store, and adds, updates and removes them. */
export class Membership {
  readonly #api: KodamaApi;
  readonly #store: ChatStore;
  readonly #users: UserCache;
  readonly #rooms: RoomList;
  readonly #shown = new Set<ShownRoom>();

  constructor(api: KodamaApi, store: ChatStore, users: UserCache, rooms: RoomList) {
    this.#api = api;
    this.#store = store;
    this.#users = users;
    this.#rooms = rooms;
  }

  /** Adds a room to those on screen. Returns a function that removes it. */
  show(roomId: string): () => void {
    const shown: ShownRoom = { roomId, checked: new Set(), liveMarks: new Map() };
    this.#shown.add(shown);
    return () => void this.#shown.delete(shown);
  }

  get shownRoomIds(): readonly string[] {
    return [...this.#shown].map(({ roomId }) => roomId);
  }

  #findShown(roomId: string): ShownRoom | undefined {
    return [...this.#shown].find((shown) => shown.roomId === roomId);
  }

  /** Applies another user's read marker. */
  onRead(mark: ReadMark): void {
    const { roomId, userId, seq } = mark;
    const liveMarks = this.#findShown(roomId)?.liveMarks;
    if (liveMarks && seq > (liveMarks.get(userId)?.seq ?? 0)) {
      liveMarks.set(userId, mark);
    }
    const list = this.#store.getState().members.get(roomId);
    const next = list && withMemberRead(list, mark);
    if (next && next !== list) {
      this.#putMembers(roomId, next);
    }
  }

  /**
   * Replaces a room's members with their first page. The others follow if their list is on screen, or
   * if they fit into one page, which costs less than looking up each new author.
   */
  accept(roomId: string, page: MemberPage): void {
    const loadsRest = page.nextCursor !== undefined && !this.#needsOnlySample(roomId);
    const userIds = new Set(page.members.map(({ userId }) => userId));
    this.#addPage(roomId, page, loadsRest ? undefined : userIds);
    if (loadsRest) {
      void this.load(roomId);
    }
  }

  /** Loads a room's members. If they exceed one page, loads only a few, unless their list is shown. */
  async load(roomId: string): Promise<void> {
    try {
      await this.loadPages(roomId);
    } catch {
      const { members, rooms } = this.#store.getState();
      const known = members.get(roomId);
      // A room that was just removed needs no error state.
      if (known?.status !== "ready" && rooms.has(roomId)) {
        this.#putMembers(roomId, { ...(known ?? NO_MEMBERS), status: "failed" });
      }
    }
  }

  /** Like `load`, but rejects if a request fails. */
  async loadPages(roomId: string, signal?: AbortSignal): Promise<void> {
    const seen = new Set<string>();
    const limit = this.#needsOnlySample(roomId) ? INCLUDED_MEMBERS : PAGE_SIZE;
    let cursor: string | undefined;
    do {
      const page = await this.#api.members(roomId, { limit, cursor }, signal && { signal });
      for (const member of page.members) {
        seen.add(member.userId);
      }
      // The room's size may have been unknown until now.
      const isEnough =
        limit < PAGE_SIZE || this.#needsOnlySample(roomId) || seen.size >= MAX_MEMBERS;
      cursor = isEnough ? undefined : page.nextCursor;
      this.#addPage(roomId, page, cursor === undefined ? seen : undefined);
    } while (cursor !== undefined);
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

  /**
   * Reloads a shown room's complete member list when a user who is not on it is active in the
   * room. Such a user has joined without a `room` frame.
   */
  ensureMember(roomId: string, userId: string): void {
    const checked = this.#findShown(roomId)?.checked;
    const list = this.#store.getState().members.get(roomId);
    if (checked && list?.complete && !list.byId.has(userId) && !checked.has(userId)) {
      checked.add(userId);
      void this.refresh(roomId);
    }
  }

  #needsOnlySample(roomId: string): boolean {
    const { rooms, listedRoomId } = this.#store.getState();
    return (rooms.get(roomId)?.membersCount ?? 0) > LARGE_ROOM && roomId !== listedRoomId;
  }

  /** Stores a page of members. With `remaining`, drops all other members. */
  #addPage(roomId: string, page: MemberPage, remaining: ReadonlySet<string> | undefined): void {
    const { members, hasGuests, nextCursor } = page;
    this.#users.update(members);
    const known = this.#store.getState().members.get(roomId) ?? NO_MEMBERS;
    const merged = withMembers({ ...known, hasGuests }, members, nextCursor === undefined);
    const list = remaining ? retainMembers(merged, remaining) : merged;
    const marks = [...(this.#findShown(roomId)?.liveMarks.values() ?? [])];
    this.#putMembers(roomId, marks.reduce(withMemberRead, list));
  }

  #putMembers(roomId: string, list: MemberList): void {
    this.#store.setState((state) => ({ members: new Map(state.members).set(roomId, list) }));
  }
}
