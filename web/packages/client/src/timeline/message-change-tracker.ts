import type { ChangeRange } from "../api/messages/types.js";
import type { ChangePage, Message } from "../api/schemas.js";
import type { ChangeFeed, ChangeListener, ChangesFrame } from "../changes/change-feed.js";
import { ProblemError } from "../errors.js";
import { Timer } from "../runtime/timing.js";
import { type HeldVersion, versionOf } from "../sync/epochs.js";

/** The loaded messages that a `MessageChangeTracker` keeps up to date. */
export interface TrackedMessages {
  /** Returns the `seq` of the oldest message, or undefined if there is none. */
  first(): number | undefined;
  /** Returns the messages in ascending order. */
  all?(): readonly Message[];
  /** Applies the states that are newer than the loaded ones. */
  replace(states: readonly Message[]): void;
  /** Reloads all messages, because the server was restored from a backup. */
  reload(): void;
  /** Called after each attempt to fetch missing changes. */
  fetched?(): void;
  /** Fetches a page of changes. */
  since(range: ChangeRange): Promise<ChangePage>;
}

/** The server's maximum page size. */
const PAGE_SIZE = 200;

/** The delay after a fetch that made no progress. It doubles up to `MAX_BACKOFF_MS`. */
const BACKOFF_BASE_MS = 200;
const MAX_BACKOFF_MS = 10_000;

/**
 * Keeps a room's loaded messages up to date with edits, deletions, reactions and pins.
 *
 * All messages are current as of one `rev`: the lowest at which any of their pages was fetched.
 * Changes are applied in order from there. If one is missing, the tracker fetches the changes to
 * the loaded messages. It uses HTTP, because a WebSocket response looks like a pushed frame and
 * does not indicate which messages it omits.
 */
export class MessageChangeTracker implements ChangeListener {
  readonly #messages: TrackedMessages;
  readonly #unsubscribe: () => void;
  readonly #retryTimer = new Timer();
  /**
   * The revision up to which the messages are current; undefined until the first page is loaded.
   */
  #rev: number | undefined;
  /** The room's newest known revision. */
  #latestRev = 0;
  /**
   * Whether the last page ended before the newest change. A message that changed again is then
   * deferred to the next page, together with its `mine` flags.
   */
  #isTruncated = false;
  /** Whether the room's revision may differ from the known one. */
  #mayBeStale = false;
  #isReading = false;
  #failures = 0;

  constructor(feed: ChangeFeed, roomId: string, messages: TrackedMessages) {
    this.#messages = messages;
    this.#unsubscribe = feed.listen(roomId, this);
  }

  /** The revision of the messages, or undefined while changes are missing or may be. */
  get currentRev(): number | undefined {
    const isBehind = this.#mayBeStale || this.#isReading || (this.#rev ?? 0) < this.#latestRev;
    return isBehind ? undefined : this.#rev;
  }

  /** Starts tracking after all messages were replaced with a page fetched at `rev`. */
  reset(rev = 0): void {
    this.#rev = rev;
    void this.#catchUp();
  }

  /** Records that messages fetched at `rev` are being added. */
  joined(rev = 0): void {
    if (this.#rev !== undefined) {
      this.reset(Math.min(this.#rev, rev));
    }
  }

  connected(rev: number | undefined): void {
    this.#mayBeStale = rev === undefined || rev !== (this.#rev ?? rev);
    this.observe(rev ?? 0);
  }

  /** Records that the room has changes up to `rev`. */
  observe(rev: number): void {
    this.#latestRev = Math.max(this.#latestRev, rev);
    void this.#catchUp();
  }

  /** Forgets all revisions, because the server was restored. `reset` resumes tracking. */
  clear(): void {
    this.#rev = undefined;
    this.#isTruncated = false;
    this.#latestRev = 0;
  }

  changed({ afterRev, rev, messages }: ChangesFrame): void {
    this.#latestRev = Math.max(this.#latestRev, rev);
    if (this.#rev !== undefined && afterRev <= this.#rev && !this.#isTruncated) {
      // An old frame still counts: its messages may have arrived after its changes were fetched.
      this.#rev = Math.max(this.#rev, rev);
      this.#messages.replace(messages);
    }
    void this.#catchUp();
  }

  updated(message: Message): void {
    this.#messages.replace([message]);
  }

  held(): readonly HeldVersion[] {
    return this.#rev === undefined ? [] : [versionOf(this.#messages.all?.() ?? [], this.#rev)];
  }

  close(): void {
    this.clear();
    this.#retryTimer.stop();
    this.#unsubscribe();
  }

  #apply(rev: number, messages: readonly Message[], isTruncated: boolean): void {
    if (this.#rev !== undefined && rev > this.#rev) {
      this.#rev = rev;
      this.#isTruncated = isTruncated;
      this.#messages.replace(messages);
    }
  }

  /** Fetches the missing changes, one page at a time. */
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
      // Older messages may have been loaded during the request. Evicted ones do not matter.
      const isComplete = (this.#messages.first() ?? Number.POSITIVE_INFINITY) >= (minSeq ?? 0);
      if (this.#rev !== undefined && this.#rev >= from && isComplete) {
        this.#apply(page.rev, page.messages, page.hasMore);
        this.#latestRev = Math.max(this.#latestRev, page.hasMore ? page.rev + 1 : page.rev);
      }
      this.#failures = page.rev > from ? 0 : this.#failures + 1;
    } catch (error) {
      if (error instanceof ProblemError && error.code === "unknown_rev") {
        this.clear();
        this.#messages.reload();
      } else {
        this.#mayBeStale = true;
        this.#failures++;
      }
    }
    this.#isReading = false;
    this.#messages.fetched?.();
    this.#scheduleCatchUp();
  }

  /** Continues immediately, or with backoff if the server is lagging or unreachable. */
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
 * Returns the newer of two states of a message. The server may omit an unchanged `mine` flag of a
 * reaction, poll option or confirmation, so it is copied from the current state.
 */
export function mergeNewer(current: Message, state: Message): Message {
  if ((state.rev ?? 0) <= (current.rev ?? 0)) {
    return current;
  }
  const { reactions, poll, confirmations } = state;
  return {
    ...state,
    ...(reactions && {
      reactions: reactions.map((next) =>
        keepMine(
          next,
          current.reactions?.find(({ reaction }) => reaction === next.reaction),
        ),
      ),
    }),
    ...(poll && {
      poll: {
        ...poll,
        options: poll.options.map((next, i) => keepMine(next, current.poll?.options[i])),
      },
    }),
    ...(confirmations && { confirmations: keepMine(confirmations, current.confirmations) }),
  };
}

function keepMine<T extends { readonly mine?: boolean }>(next: T, known: T | undefined): T {
  return { ...next, mine: next.mine ?? known?.mine ?? false };
}
