import type { KodamaApi, Room } from "@kodama/client";
import type { ChatStore } from "./store";

const MAX_CONCURRENT_REQUESTS = 2;
/** The delay that lets the list render before these optional details are requested. */
const START_DELAY_MS = 800;
/** Rooms beyond this limit are shown without member names. */
const MAX_QUEUED = 200;
/** The number of members to fetch for an unnamed group: the user, two names, and one spare. */
const MEMBERS_PER_ROOM = 4;

/**
 * Loads the members of unnamed groups, which the room list does not include. Each room is fetched
 * once when it becomes visible, with limited concurrency.
 */
export class GroupMemberLoader {
  readonly #api: Pick<KodamaApi, "members">;
  readonly #store: ChatStore;
  readonly #selfId: string;
  readonly #requested = new Set<string>();
  readonly #queue: Room[] = [];
  #running = 0;

  constructor(api: Pick<KodamaApi, "members">, store: ChatStore, selfId: string) {
    this.#api = api;
    this.#store = store;
    this.#selfId = selfId;
  }

  /** Requests the details of a visible room. */
  request(room: Room): void {
    const isUnnamed = room.roomType === "group" && room.name === null;
    if (!isUnnamed || this.#requested.has(room.roomId) || this.#requested.size >= MAX_QUEUED) {
      return;
    }
    this.#requested.add(room.roomId);
    this.#queue.push(room);
    if (this.#queue.length === 1) {
      setTimeout(() => this.#pump(), START_DELAY_MS);
    }
  }

  #pump(): void {
    while (this.#running < MAX_CONCURRENT_REQUESTS) {
      const room = this.#queue.shift();
      if (room === undefined) {
        return;
      }
      this.#running++;
      this.#loadMembers(room)
        .catch(() => undefined)
        .finally(() => {
          this.#running--;
          this.#pump();
        });
    }
  }

  async #loadMembers({ roomId }: Room): Promise<void> {
    const { members } = await this.#api.members(roomId, { limit: MEMBERS_PER_ROOM });
    const others = members.filter(({ userId }) => userId !== this.#selfId);
    this.#store.setState((state) => ({
      users: new Map([...others.map((member) => [member.userId, member] as const), ...state.users]),
      groupMembers: new Map(state.groupMembers).set(
        roomId,
        others.map(({ userId }) => userId),
      ),
    }));
  }
}
