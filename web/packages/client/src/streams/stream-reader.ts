import type { StreamPiece, StreamState } from "../api/schemas.js";
import type { KodamaClient } from "../client.js";
import { ProblemError } from "../errors.js";
import { liveEvents } from "../live-events/live-events.js";
import type { LiveEvent } from "../live-events/types.js";
import { Cell } from "../runtime/readable.js";
import { Timer } from "../runtime/timing.js";
import type { Readable } from "../runtime/types.js";
import { StreamText } from "./stream-text.js";

/** The delay before missing text is fetched, which limits the rate of requests. */
const REFETCH_MS = 250;
/** No gap reveals the loss of the last piece, so a silent stream is fetched after this time. */
const SILENCE_MS = 3_000;
/** Both delays double, up to this limit, while the text does not grow. */
const MAX_DELAY_MS = 30_000;

/**
 * The growing text of a message that has `streaming`. The reader fetches the text so far, appends
 * live pieces, and fetches again after a lost piece or a reconnect. It closes itself when the
 * stream ends or the user loses access; `streaming` is then false.
 */
export class StreamReader implements Readable<StreamState> {
  readonly #state = new Cell<StreamState>({ text: "", streaming: true });
  readonly get = this.#state.get;
  readonly subscribe = this.#state.subscribe;
  readonly #client: KodamaClient;
  readonly #roomId: string;
  readonly #seq: number;
  readonly #text = new StreamText();
  readonly #timer = new Timer();
  readonly #closed = new AbortController();
  readonly #subscriptions: readonly (() => void)[];
  #isFetching = false;
  /** Whether pieces may have been missed since the last fetch began. */
  #isStale = false;
  #isWatching = false;
  #fetchesWithoutGrowth = 0;

  /**
   * Watches the room in addition to the application's own watches.
   *
   * @throws KodamaError if 100 other rooms are already watched
   */
  constructor(client: KodamaClient, roomId: string, seq: number) {
    this.#client = client;
    this.#roomId = roomId;
    this.#seq = seq;
    this.#subscriptions = [
      liveEvents(client).watch(roomId, (event) => this.#onEvent(event)).end,
      client.on("changed", (message) => {
        if (message.roomId === roomId && message.seq === seq && !message.streaming) {
          this.#end(message.content);
        }
      }),
      client.connection.subscribe(() => this.#refresh()),
    ];
    this.#refresh();
  }

  /** Stops reading. Idempotent. */
  close(): void {
    this.#closed.abort();
    this.#timer.stop();
    for (const unsubscribe of this.#subscriptions) {
      unsubscribe();
    }
  }

  #onEvent({ name, data }: LiveEvent): void {
    if (name === "watchers" && !this.#isWatching) {
      // The first count confirms the watch. Earlier pieces were not sent to this client.
      this.#isWatching = true;
      this.#refresh();
    } else if (name === "$stream" && (data as { seq: number }).seq === this.#seq) {
      const hadGap = this.#text.hasGap;
      this.#add(data as StreamPiece);
      // Further pieces must not postpone a fetch that is needed.
      if (!hadGap && !this.#isStale) {
        this.#schedule();
      }
    }
  }

  #add(piece: StreamPiece): void {
    this.#text.add(piece);
    const { text } = this.#text;
    if (text !== this.get().text && !this.#closed.signal.aborted) {
      this.#fetchesWithoutGrowth = 0;
      this.#state.set({ text, streaming: true });
    }
  }

  #end(text: string): void {
    if (!this.#closed.signal.aborted) {
      this.close();
      this.#state.set({ text, streaming: false });
    }
  }

  get #canFetch(): boolean {
    const isOnline = this.#client.connection.get().status === "online";
    return isOnline && !this.#isFetching && !this.#closed.signal.aborted;
  }

  #refresh(): void {
    this.#timer.stop();
    this.#isStale = true;
    if (this.#canFetch) {
      void this.#fetch();
    }
  }

  #schedule(): void {
    if (this.#canFetch) {
      const baseMs = this.#isStale || this.#text.hasGap ? REFETCH_MS : SILENCE_MS;
      const delayMs = Math.min(baseMs * 2 ** this.#fetchesWithoutGrowth, MAX_DELAY_MS);
      this.#timer.set(delayMs, () => this.#refresh());
    }
  }

  async #fetch(): Promise<void> {
    this.#isFetching = true;
    this.#isStale = false;
    this.#fetchesWithoutGrowth++;
    try {
      const { signal } = this.#closed;
      const state = await this.#client.api.bots.stream(this.#roomId, this.#seq, { signal });
      if (state.streaming) {
        this.#add({ offset: 0, text: state.text });
      } else {
        this.#end(state.text);
      }
    } catch (error) {
      this.#isStale = true;
      // A response without a code comes from a proxy.
      if (error instanceof ProblemError && error.code && [403, 404].includes(error.status)) {
        this.#end(this.#text.text);
      }
    }
    this.#isFetching = false;
    this.#schedule();
  }
}
