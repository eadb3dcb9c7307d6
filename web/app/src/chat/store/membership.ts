import type { KodamaApi, Role, User } from "@kodama/client";
import { type MemberList, NO_MEMBERS, retainMembers, withMembers } from "./members";
import type { RoomList } from "./roomList";
import type { ChatStore } from "./store";
import type { UserCache } from "./users";

const PAGE_SIZE = 500;
/** Larger rooms load only this many members. The others can be found by search. */
const MAX_MEMBERS = 2_000;

/** Loads room members into the store, and adds, updates and removes them. */
export class Membership {
  readonly #api: KodamaApi;
  readonly #store: ChatStore;
  readonly #users: UserCache;
  readonly #rooms: RoomList;
  /** The room and user pairs that have already triggered a reload of the member list. */
  readonly #checked = new Set<string>();

  constructor(api: KodamaApi, store: ChatStore, users: UserCache, rooms: RoomList) {
    this.#api = api;
    this.#store = store;
    this.#users = users;
    this.#rooms = rooms;
  }

  /** Loads a room's members, up to the limit. */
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
        // Previously loaded members who are missing from the response have left.
        this.#putMembers(roomId, retainMembers(list, seen));
      }
    } catch {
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
  }

  async setRole(roomId: string, userId: string, role: Role): Promise<void> {
    await this.#api.putMember(roomId, userId, role);
    await this.refresh(roomId);
  }

  async remove(roomId: string, userId: string): Promise<void> {
    await this.#api.removeMember(roomId, userId);
    await this.refresh(roomId);
  }

  /** Reloads all loaded member lists after a reconnect. */
  catchUp(): void {
    this.#checked.clear();
    for (const roomId of this.#store.getState().members.keys()) {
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
