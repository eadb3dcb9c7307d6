import type { Message } from "../api/schemas.js";
import type { ChangeFeed, ChangeListener, ChangesFrame } from "../changes/change-feed.js";
import { type HeldVersion, versionOf } from "../sync/epochs.js";
import type { RoomVersion, RoomVersions } from "../sync/room-versions.js";
import { consecutive, MessageWindow } from "./message-window.js";
import type { TimelineSnapshot, TimelineStore } from "./types.js";

/** The size of each retained range. */
const MAX_MESSAGES = 200;

/** Messages that are current as of `rev`. */
interface Range {
  readonly window: MessageWindow;
  rev: number;
}

/**
 * The messages that the timelines of a room have loaded. It applies the frames that the client
 * receives anyway, and never fetches: after a gap it stays behind, and the next timeline catches up.
 */
export class RetainedRoom implements ChangeListener {
  readonly #roomId: string;
  readonly #versions: RoomVersions;
  readonly #store: TimelineStore | undefined;
  readonly #unsubscribe: () => void;
  /** The newest messages. */
  #tail: Range | undefined;
  /** The messages around the last reading position that was far from the end. */
  #excerpt: Range | undefined;
  /** The epoch of a stored copy, until it has been compared with the server's. */
  #storedEpoch: string | undefined;
  #isClosed = false;

  constructor(roomId: string, feed: ChangeFeed, versions: RoomVersions, store?: TimelineStore) {
    this.#roomId = roomId;
    this.#versions = versions;
    this.#store = store;
    this.#unsubscribe = feed.listen(roomId, this);
  }

  get version(): RoomVersion | undefined {
    return this.#versions.get(this.#roomId);
  }

  /** Returns the range that contains `seq`, or by default the tail. It may be behind `version`. */
  find(seq?: number): TimelineSnapshot | undefined {
    const range =
      seq === undefined ? this.#tail : this.#ranges.find(({ window }) => window.has(seq));
    // Without a version, a timeline cannot determine whether it has to catch up.
    return this.version || !this.#versions.isKnown ? this.#snapshot(range) : undefined;
  }

  /** Like `find`, but only if no message change is known to be missing. */
  findCurrent(seq?: number): TimelineSnapshot | undefined {
    const snapshot = this.find(seq);
    return snapshot && snapshot.rev >= (this.version?.lastRev ?? 0) ? snapshot : undefined;
  }

  /** Returns the tail if no message and no change is known to be missing. */
  findCurrentTail(): TimelineSnapshot | undefined {
    const isBehind = (this.#tail?.window.lastSeq ?? 0) < (this.version?.lastSeq ?? 0);
    return isBehind ? undefined : this.findCurrent();
  }

  /** Returns the tail, or else any retained messages. */
  findAny(): TimelineSnapshot | undefined {
    return this.#snapshot(this.#ranges[0]);
  }

  /** Takes over a stored copy, unless a timeline has loaded messages already. */
  restore(snapshot: TimelineSnapshot): void {
    if (this.#ranges.length === 0) {
      this.#storedEpoch = snapshot.epoch;
      this.#set(snapshot);
    }
  }

  /** Takes over the messages of an open timeline. */
  save(snapshot: TimelineSnapshot): void {
    if (!this.#isClosed) {
      this.#set(snapshot);
      this.#persist();
    }
  }

  /** Trims the ranges when a timeline closes at the given reading position. */
  release(readingSeq: number): void {
    const read = this.find(readingSeq);
    this.#tail?.window.crop(MAX_MESSAGES);
    if (read && !this.#tail?.window.has(readingSeq)) {
      this.#set({ ...read, hasAfter: true });
    }
    this.#excerpt?.window.crop(MAX_MESSAGES, readingSeq);
  }

  append(message: Message): void {
    if (this.#tail?.window.append([message])) {
      this.#tail.window.crop(MAX_MESSAGES);
      this.#persist();
    }
  }

  expire(expiredSeq: number): void {
    if (this.#ranges.some(({ window }) => window.expiredSeq > expiredSeq)) {
      this.clear(); // The server was restored from a backup.
    } else if (this.#ranges.filter(({ window }) => window.expire(expiredSeq)).length > 0) {
      this.#persist();
    }
  }

  /** Discards the messages if the server has lost any of them or of their changes. */
  connected(): void {
    const { version } = this;
    if (!version) {
      return;
    }
    const { epochs } = this.#versions;
    const isLost = (held: HeldVersion) =>
      held.lastSeq > version.lastSeq ||
      held.lastRev > version.lastRev ||
      epochs.hasLost(this.#roomId, held, held.epoch);
    if (this.held().some(isLost)) {
      this.clear();
    }
    const isOutdated = this.#storedEpoch && this.#storedEpoch !== epochs.current;
    this.#storedEpoch = undefined;
    if (isOutdated) {
      this.#persist();
    }
  }

  held(): readonly HeldVersion[] {
    return this.#ranges.map(({ window, rev }) => ({
      ...versionOf(window.messages, rev),
      lastSeq: window.lastSeq,
      epoch: this.#storedEpoch,
    }));
  }

  epochChanged(): void {
    this.#persist();
  }

  joined(rev: number): void {
    if (this.#tail) {
      this.#tail.rev = Math.min(this.#tail.rev, rev);
    }
  }

  changed({ afterRev, rev, messages }: ChangesFrame): void {
    for (const range of this.#ranges) {
      if (afterRev <= range.rev) {
        range.rev = Math.max(range.rev, rev);
        range.window.replace(messages);
      } else {
        // A pushed state omits unchanged `mine` flags, so only a deletion is complete after a gap.
        range.window.replace(messages.filter(({ messageType }) => messageType === "deleted"));
      }
    }
    this.#persist();
  }

  updated(message: Message): void {
    for (const { window } of this.#ranges) {
      window.replace([message]);
    }
    this.#persist();
  }

  /** Discards the messages and their stored copy. */
  clear(): void {
    this.#tail = this.#excerpt = undefined;
    this.#store?.remove(this.#roomId);
  }

  /** Frees the messages and ignores timelines that are still open. The stored copy stays. */
  close(): void {
    this.#isClosed = true;
    this.#tail = this.#excerpt = undefined;
    this.#unsubscribe();
  }

  get #ranges(): readonly Range[] {
    return [this.#tail, this.#excerpt].filter((range) => range !== undefined);
  }

  #set(snapshot: TimelineSnapshot): void {
    const range = { window: new MessageWindow(), rev: snapshot.rev };
    range.window.restore(snapshot);
    if (snapshot.hasAfter) {
      this.#excerpt = range;
    } else {
      this.#tail = range;
    }
  }

  #snapshot(range: Range | undefined): TimelineSnapshot | undefined {
    return range?.window.snapshot(this.#roomId, range.rev);
  }

  #persist(): void {
    const snapshot = this.findAny();
    if (snapshot) {
      const epoch = this.#storedEpoch ?? this.#versions.epochs.current;
      this.#store?.put({ ...consecutive(snapshot), ...(epoch && { epoch }) });
    }
  }
}
