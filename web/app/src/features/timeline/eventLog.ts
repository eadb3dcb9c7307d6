import type { EventPage, EventRange, RoomEvent } from "@kodama/client";

/** What is asked for first; few rooms have more. */
const INITIAL_LIMIT = 100;
/** More than this the server does not keep. */
const MAX_EVENTS = 500;

/** Who came and went in a room, as far back as somebody reads. It never fails: what is missing is not shown. */
export class EventLog {
  readonly #load: (range: EventRange) => Promise<EventPage>;
  readonly #listeners = new Set<() => void>();
  #events: readonly RoomEvent[] = [];
  #hasOlder = false;

  constructor(load: (range: EventRange) => Promise<EventPage>) {
    this.#load = load;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Ascending. */
  readonly get = (): readonly RoomEvent[] => this.#events;

  /** Something may have happened. */
  async refresh(): Promise<void> {
    const newest = this.#events.at(-1);
    if (newest) {
      await this.#merge({ fromSeq: newest.afterSeq, limit: MAX_EVENTS });
    } else {
      this.#hasOlder = (await this.#merge({ limit: INITIAL_LIMIT }))?.hasMore ?? false;
    }
  }

  /** Messages from this one on are shown. */
  async loadBackTo(seq: number): Promise<void> {
    const oldest = this.#events[0];
    if (this.#hasOlder && oldest && seq <= oldest.afterSeq) {
      this.#hasOlder = false;
      this.#hasOlder = (await this.#merge({ limit: MAX_EVENTS })) === null;
    }
  }

  async #merge(range: EventRange): Promise<EventPage | null> {
    try {
      const page = await this.#load(range);
      const byNumber = new Map(this.#events.map((event) => [event.number, event]));
      const fresh = page.events.filter((event) => !byNumber.has(event.number));
      if (fresh.length > 0) {
        this.#events = [...this.#events, ...fresh].sort((a, b) => a.number - b.number);
        for (const listener of this.#listeners) {
          listener();
        }
      }
      return page;
    } catch {
      return null;
    }
  }
}
