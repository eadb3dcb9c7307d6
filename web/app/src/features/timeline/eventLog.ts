import type { EventPage, EventRange, RoomEvent } from "@kodama/client";

/** The size of the first request. Few rooms have more events. */
const INITIAL_LIMIT = 100;
/** The maximum number of events that the server keeps. */
const MAX_EVENTS = 500;

/**
 * A room's membership events, loaded as far back as the user scrolls. Never throws; events that
 * fail to load are not shown.
 */
export class EventLog {
  readonly #load: (range: EventRange) => Promise<EventPage>;
  readonly #listeners = new Set<() => void>();
  #events: readonly RoomEvent[] = [];
  #hasOlder = false;
  #version: string | undefined;

  constructor(load: (range: EventRange) => Promise<EventPage>) {
    this.#load = load;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Returns the events in ascending order. */
  readonly get = (): readonly RoomEvent[] => this.#events;

  /** Fetches new events, unless the previous call had the same `version` and succeeded. */
  async refresh(version?: string): Promise<void> {
    if (version !== undefined && version === this.#version) {
      return;
    }
    this.#version = version;
    const newest = this.#events.at(-1);
    const page = await this.#merge(
      newest ? { fromSeq: newest.afterSeq, limit: MAX_EVENTS } : { limit: INITIAL_LIMIT },
    );
    if (!page) {
      this.invalidate();
    } else if (!newest) {
      this.#hasOlder = page.hasMore;
    }
  }

  /** Makes the next `refresh` fetch, whatever its version. */
  invalidate(): void {
    this.#version = undefined;
  }

  /** Loads older events if they are needed to show messages from `seq` on. */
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
