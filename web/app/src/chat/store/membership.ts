import type { KodamaApi, Role, User } from "@kodama/client";
import { type MemberList, NO_MEMBERS, retainMembers, withMembers } from "./members";
import type { RoomList } from "./roomList";
import type { ChatStore } from "./store";
import type { UserCache } from "./users";

const PAGE_SIZE = 500;
/** Larger rooms show the members of the first pages only; the rest is found by search. */
const MAX_MEMBERS = 2_000;

/** Who is in the rooms: read into the store, added, changed and removed. */
export class Membership {
  readonly #api: KodamaApi;
  readonly #store: ChatStore;
  readonly #users: UserCache;
  readonly #rooms: RoomList;
  /** Rooms and people who were not among their members and have been looked for there. */
  readonly #checked = new Set<string>();

  constructor(api: KodamaApi, store: ChatStore, users: UserCache, rooms: RoomList) {
    this.#api = api;
    this.#store = store;
    this.#users = users;
    this.#rooms = rooms;
  }

  /** Reads who is in a room, up to a bound. */
  async load(roomId: string): Promise<void> {
    const store = this.#store;
    const seen = new Set<string>();
    try {
      let cursor: string | undefined;
      do {
        const page = await this.#api.members(roomId, { limit: PAGE_SIZE, cursor });
        cursor = page.nextCursor;
        for (const member of page.members) {
          seen.add(member.userId);
        }
        this.#users.update(page.members);
        const known = store.getState().members.get(roomId) ?? NO_MEMBERS;
        this.#putMembers(roomId, withMembers(known, page.members, cursor === undefined));
      } while (cursor !== undefined && seen.size < MAX_MEMBERS);
      const list = store.getState().members.get(roomId);
      if (list) {
        // Who was known from an earlier time and is not there any more has left.
        this.#putMembers(roomId, retainMembers(list, seen));
      }
    } catch {
      const { members, rooms } = store.getState();
      const known = members.get(roomId);
      // Of a room that has just ended there is nothing to tell.
      if (known?.status !== "ready" && rooms.has(roomId)) {
        this.#putMembers(roomId, { ...(known ?? NO_MEMBERS), status: "failed" });
      }
    }
  }

  /** Reads a room and its members again. */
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

  async remove(roomId: string, userId: string): Promise<void> {
    await this.#api.removeMember(roomId, userId);
    await this.refresh(roomId);
  }

  /** After an absence: who is known is read again. */
  catchUp(): void {
    this.#checked.clear();
    for (const roomId of this.#store.getState().members.keys()) {
      void this.load(roomId);
    }
  }

  /**
   * Somebody does something in a room whose members are known, and is not among them: they have come
   * in since, which only they are told.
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
