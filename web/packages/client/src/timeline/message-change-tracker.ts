import type { ChangePage, ChangeRange, Message } from "../api/messages/types.js";
import type { ChangeFeed, ChangeListener, ChangesFrame } from "../changes/change-feed.js";
import { ProblemError } from "../errors.js";
import { Timer } from "../runtime/timing.js";

/** Messages of a room that are kept as they are now. */
export interface TrackedMessages {
  /** The `seq` of the oldest; undefined while there is none. */
  first(): number | undefined;
  /** Takes in those states that are newer than what is kept. */
  replace(states: readonly Message[]): void;
  /** Reads everything anew: the server was restored from a backup. */
  reload(): void;
  /** Reads changes from the history. */
  since(range: ChangeRange): Promise<ChangePage>;
}

/** The largest page there is. */
const PAGE_SIZE = 200;

/** Between two reads of which the first brought nothing; it doubles up to the second. */
const BACKOFF_BASE_MS = 200;
const MAX_BACKOFF_MS = 10_000;

/**
 * Keeps messages of a room as they are now. All of them are at least as they were at one `rev`, the
 * lowest at which a page of them was read; from there each change in turn leads on. Where one is
 * missing, changes are read from the history, and only those of messages that are here. That is done
 * by HTTP: an answer on the live connection looks like what comes unasked, and would not tell which
 * messages it leaves out.
 */
export class MessageChangeTracker implements ChangeListener {
  readonly #messages: TrackedMessages;
  readonly #unsubscribe: () => void;
  readonly #retryTimer = new Timer();
  /** Undefined until the first page is there. */
  #rev: number | undefined;
  /** Where the room stands, as far as is known. */
  #latestRev = 0;
  /**
   * The last page ended before the newest change. A message that had changed again was left for the
   * next one, and with it which reactions to it are one's own.
   */
  #isTruncated = false;
  /** The room may stand elsewhere than is known. */
  #mayBeStale = false;
  #isReading = false;
  #failures = 0;

  constructor(feed: ChangeFeed, roomId: string, messages: TrackedMessages) {
    this.#messages = messages;
    this.#unsubscribe = feed.listen(roomId, this);
  }

  /** What is kept now was all read when the room stood there. */
  reset(rev = 0): void {
    this.#rev = rev;
    void this.#catchUp();
  }

  /** Messages are added that were read when the room stood there. */
  joined(rev = 0): void {
    if (this.#rev !== undefined) {
      this.reset(Math.min(this.#rev, rev));
    }
  }

  connected(rev: number | undefined): void {
    this.#mayBeStale = rev !== this.#rev;
    this.#latestRev = Math.max(this.#latestRev, rev ?? 0);
    void this.#catchUp();
  }

  changed({ afterRev, rev, messages }: ChangesFrame): void {
    this.#latestRev = Math.max(this.#latestRev, rev);
    if (this.#rev !== undefined && afterRev <= this.#rev && !this.#isTruncated) {
      this.#apply(rev, messages);
    }
    void this.#catchUp();
  }

  updated(message: Message): void {
    this.#messages.replace([message]);
  }

  close(): void {
    this.#rev = undefined;
    this.#isTruncated = false;
    this.#retryTimer.stop();
    this.#unsubscribe();
  }

  #apply(rev: number, messages: readonly Message[], isTruncated = false): void {
    if (this.#rev !== undefined && rev > this.#rev) {
      this.#rev = rev;
      this.#isTruncated = isTruncated;
      this.#messages.replace(messages);
    }
  }

  /** Reads what is missing, one page at a time. */
  async #catchUp(): Promise<void> {
    const from = this.#rev;
    const isBehind = from !== undefined && (this.#mayBeStale || from < this.#latestRev);
    if (!isBehind || this.#isReading || this.#retryTimer.isSet) {
      return;
    }
    this.#isReading = true;
    this.#mayBeStale = false;
    const minSeq = this.#messages.first();
    try {
      const page = await this.#messages.since({ afterRev: from, minSeq, limit: PAGE_SIZE });
      // Older messages may have come in meanwhile.
      if (this.#rev !== undefined && this.#rev >= from && this.#messages.first() === minSeq) {
        this.#apply(page.rev, page.messages, page.hasMore);
        this.#latestRev = Math.max(this.#latestRev, page.hasMore ? page.rev + 1 : page.rev);
      }
      this.#failures = page.rev > from ? 0 : this.#failures + 1;
    } catch (error) {
      if (error instanceof ProblemError && error.code === "unknown_rev") {
        this.#rev = undefined;
        this.#isTruncated = false;
        this.#latestRev = 0;
        this.#messages.reload();
      } else {
        this.#mayBeStale = true;
        this.#failures++;
      }
    }
    this.#isReading = false;
    this.#scheduleCatchUp();
  }

  /** At once, unless nothing came of it: then the history is behind, or cannot be reached. */
  #scheduleCatchUp(): void {
    if (this.#failures === 0) {
      void this.#catchUp();
    } else if (this.#rev !== undefined) {
      const pauseMs = Math.min(MAX_BACKOFF_MS, BACKOFF_BASE_MS * 2 ** (this.#failures - 1));
      this.#retryTimer.set(pauseMs, () => this.#catchUp());
    }
  }
}

/**
 * The newer of two states of a message. Whether a reaction is one's own may be left out of the second
 * where that is as it was.
 */
export function mergeNewer(current: Message, state: Message): Message {
  if ((state.rev ?? 0) <= (current.rev ?? 0)) {
    return current;
  }
  if (state.reactions === undefined) {
    return state;
  }
  const mine = new Map(current.reactions?.map((known) => [known.reaction, known.mine]));
  const reactions = state.reactions.map((reaction) => ({
    ...reaction,
    mine: reaction.mine ?? mine.get(reaction.reaction) ?? false,
  }));
  return { ...state, reactions };
}
