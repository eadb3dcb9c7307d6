import type { KodamaApi, Room } from "@kodama/client";
import type { ChatStore } from "./store";

const MAX_CONCURRENT_REQUESTS = 2;
/** A list is shown before what only adorns it is asked for. */
const START_DELAY_MS = 800;
/** Who has more rooms in sight than that sees the rest as they are without. */
const MAX_QUEUED = 200;
/** Of a group without a name, how many members are asked for: oneself, two names, and one to spare. */
const MEMBERS_PER_ROOM = 4;

/**
 * What the list of rooms does not tell of each: who is in a group without a name.
 * It is asked for once for each such room that comes into sight, a few at a time.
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

  /** This room is on the screen. */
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
