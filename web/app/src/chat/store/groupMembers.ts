import type { KodamaApi, Room } from "@kodama/client";
import type { ChatStore } from "./store";

const AT_ONCE = 2;
/** A list is shown before what only adorns it is asked for. */
const PATIENCE_MS = 800;
/** Who has more rooms in sight than that sees the rest as they are without. */
const MOST = 200;
/** Of a group without a name, how many members are asked for: oneself, two names, and one to spare. */
const FEW = 4;

/**
 * What the list of rooms does not tell of each: who is in a group without a name.
 * It is asked for once for each such room that comes into sight, a few at a time.
 */
export class RoomFacts {
  readonly #api: Pick<KodamaApi, "members">;
  readonly #store: ChatStore;
  readonly #selfId: string;
  readonly #asked = new Set<string>();
  readonly #waiting: Room[] = [];
  #running = 0;

  constructor(api: Pick<KodamaApi, "members">, store: ChatStore, selfId: string) {
    this.#api = api;
    this.#store = store;
    this.#selfId = selfId;
  }

  /** This room is on the screen. */
  want(room: Room): void {
    const isUnnamed = room.roomType === "group" && room.name === null;
    if (!isUnnamed || this.#asked.has(room.roomId) || this.#asked.size >= MOST) {
      return;
    }
    this.#asked.add(room.roomId);
    this.#waiting.push(room);
    if (this.#waiting.length === 1) {
      setTimeout(() => this.#pump(), PATIENCE_MS);
    }
  }

  #pump(): void {
    while (this.#running < AT_ONCE) {
      const room = this.#waiting.shift();
      if (room === undefined) {
        return;
      }
      this.#running++;
      this.#readCompany(room)
        .catch(() => undefined)
        .finally(() => {
          this.#running--;
          this.#pump();
        });
    }
  }

  async #readCompany({ roomId }: Room): Promise<void> {
    const { members } = await this.#api.members(roomId, { limit: FEW });
    const others = members.filter(({ userId }) => userId !== this.#selfId);
    this.#store.setState((state) => ({
      people: new Map([...others.map((one) => [one.userId, one] as const), ...state.people]),
      company: new Map(state.company).set(
        roomId,
        others.map(({ userId }) => userId),
      ),
    }));
  }
}
