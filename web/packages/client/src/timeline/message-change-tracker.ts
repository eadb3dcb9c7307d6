import type { ChangePage, ChangeRange, Message } from "../api/messages/types.js";
import type { ChangeFeed, ChangeListener, Changes } from "../changes/change-feed.js";
import { ProblemError } from "../errors.js";
import { Timer } from "../runtime/timing.js";

/** Messages of a room that are kept as they are now. */
export interface Kept {
  /** The `seq` of the oldest; undefined while there is none. */
  first(): number | undefined;
  /** Takes in those states that are newer than what is kept. */
  replace(states: readonly Message[]): void;
  /** Reads everything anew: the server was restored from a backup. */
  readAnew(): void;
  /** Reads changes from the history. */
  since(range: ChangeRange): Promise<ChangePage>;
}

/** The largest page there is. */
const PAGE = 200;

/** Between two reads of which the first brought nothing; it doubles up to the second. */
const PAUSE_MS = 200;
const MAX_PAUSE_MS = 10_000;

/**
 * Keeps messages of a room as they are now. All of them are at least as they were at one `rev`, the
 * lowest at which a page of them was read; from there each change in turn leads on. Where one is
 * missing, changes are read from the history, and only those of messages that are here. That is done
 * by HTTP: an answer on the live connection looks like what comes unasked, and would not tell which
 * messages it leaves out.
 */
export class Present implements ChangeListener {
  readonly #kept: Kept;
  readonly #end: () => void;
  readonly #pause = new Timer();
  /** Undefined until the first page is there. */
  #rev: number | undefined;
  /** Where the room stands, as far as is known. */
  #newest = 0;
  /**
   * The last page ended before the newest change. A message that had changed again was left for the
   * next one, and with it which reactions to it are one's own.
   */
  #isCut = false;
  /** The room may stand elsewhere than is known. */
  #isUnsure = false;
  #isReading = false;
  #failures = 0;

  constructor(feed: ChangeFeed, roomId: string, kept: Kept) {
    this.#kept = kept;
    this.#end = feed.listen(roomId, this);
  }

  /** What is kept now was all read when the room stood there. */
  begin(rev = 0): void {
    this.#rev = rev;
    void this.#catchUp();
  }

  /** Messages are added that were read when the room stood there. */
  joined(rev = 0): void {
    if (this.#rev !== undefined) {
      this.begin(Math.min(this.#rev, rev));
    }
  }

  connected(rev: number | undefined): void {
    this.#isUnsure = rev !== this.#rev;
    this.#newest = Math.max(this.#newest, rev ?? 0);
    void this.#catchUp();
  }

  changed({ afterRev, rev, messages }: Changes): void {
    this.#newest = Math.max(this.#newest, rev);
    if (this.#rev !== undefined && afterRev <= this.#rev && !this.#isCut) {
      this.#take(rev, messages);
    }
    void this.#catchUp();
  }

  told(message: Message): void {
    this.#kept.replace([message]);
  }

  close(): void {
    this.#rev = undefined;
    this.#isCut = false;
    this.#pause.stop();
    this.#end();
  }

  #take(rev: number, messages: readonly Message[], isCut = false): void {
    if (this.#rev !== undefined && rev > this.#rev) {
      this.#rev = rev;
      this.#isCut = isCut;
      this.#kept.replace(messages);
    }
  }

  /** Reads what is missing, one page at a time. */
  async #catchUp(): Promise<void> {
    const from = this.#rev;
    const isBehind = from !== undefined && (this.#isUnsure || from < this.#newest);
    if (!isBehind || this.#isReading || this.#pause.isSet) {
      return;
    }
    this.#isReading = true;
    this.#isUnsure = false;
    const minSeq = this.#kept.first();
    try {
      const page = await this.#kept.since({ afterRev: from, minSeq, limit: PAGE });
      // Older messages may have come in meanwhile.
      if (this.#rev !== undefined && this.#rev >= from && this.#kept.first() === minSeq) {
        this.#take(page.rev, page.messages, page.hasMore);
        this.#newest = Math.max(this.#newest, page.hasMore ? page.rev + 1 : page.rev);
      }
      this.#failures = page.rev > from ? 0 : this.#failures + 1;
    } catch (error) {
      if (error instanceof ProblemError && error.code === "unknown_rev") {
        this.#rev = undefined;
        this.#isCut = false;
        this.#newest = 0;
        this.#kept.readAnew();
      } else {
        this.#isUnsure = true;
        this.#failures++;
      }
    }
    this.#isReading = false;
    this.#goOn();
  }

  /** At once, unless nothing came of it: then the history is behind, or cannot be reached. */
  #goOn(): void {
    if (this.#failures === 0) {
      void this.#catchUp();
    } else if (this.#rev !== undefined) {
      const pauseMs = Math.min(MAX_PAUSE_MS, PAUSE_MS * 2 ** (this.#failures - 1));
      this.#pause.set(pauseMs, () => this.#catchUp());
    }
  }
}

/**
 * The newer of two states of a message. Whether a reaction is one's own may be left out of the second
 * where that is as it was.
 */
export function newer(held: Message, state: Message): Message {
  if ((state.rev ?? 0) <= (held.rev ?? 0)) {
    return held;
  }
  if (state.reactions === undefined) {
    return state;
  }
  const mine = new Map(held.reactions?.map((known) => [known.reaction, known.mine]));
  const reactions = state.reactions.map((reaction) => ({
    ...reaction,
    mine: reaction.mine ?? mine.get(reaction.reaction) ?? false,
  }));
  return { ...state, reactions };
}
