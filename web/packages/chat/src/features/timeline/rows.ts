import type { Message, OutboxEntry, RoomEvent } from "@kodama/client";
import type { CommandResponse } from "../../chat/store/store";
import { type Bubble, bubbleOfEntry, bubbleOfMessage, localDay } from "./bubble";

export interface BubbleRow {
  readonly kind: "bubble";
  readonly key: string;
  readonly bubble: Bubble;
  readonly mine: boolean;
  /** The first message of a group by one author. It shows the name and avatar. */
  readonly first: boolean;
  /** The last message of a group. It has extra space below. */
  readonly last: boolean;
  /** Whether to show the time. False if the next message of the group has the same minute. */
  readonly showTime: boolean;
}

/** One row of the message list. */
export type Row =
  | BubbleRow
  | { readonly kind: "day"; readonly key: string; readonly at: Date }
  | { readonly kind: "new"; readonly key: string }
  | { readonly kind: "commandResponse"; readonly key: string; readonly response: CommandResponse }
  | (ExpiredRoot & { readonly key: string })
  | EventRow;

/** A timeline entry that is not a message. */
export type TimelineEvent = RoomEvent | CommandResponse | ExpiredRoot;

/** An expired message that still has replies. It takes the position of the first loaded one. */
export interface ExpiredRoot {
  readonly kind: "expiredRoot";
  readonly rootSeq: number;
  readonly afterSeq: number;
  readonly timestamp: string;
}

/** A join, leave or rename event. Consecutive events of the same kind share one row. */
export interface EventRow {
  readonly kind: "event";
  readonly key: string;
  readonly events: readonly RoomEvent[];
}

/** The key of the unread divider. */
export const UNREAD_KEY = "new";

export interface RowSettings {
  readonly selfId: string;
  /** The first unread `seq`, or null for no divider. */
  readonly newSince: number | null;
  /**
   * Whether older messages may still load. If so, the first row is a message rather than a date
   * separator: the list anchors to its first visible row while older messages load, and a separator
   * would move up with them. The floating date label covers for it.
   */
  readonly hasBefore: boolean;
  /** The non-message entries, ascending. Each is placed after the message that it followed. */
  readonly events: readonly TimelineEvent[];
}

/** A longer pause starts a new group, which repeats the author's name. */
const RUN_MS = 5 * 60_000;

/**
 * Builds a room's rows: the messages in order, then the pending ones. Adds a date separator before
 * each day's first message, and the unread divider before the first unread message from another
 * user. A day is never repeated, even if sender clocks differ. Rebuilds incrementally from the
 * first changed message, and an unchanged row keeps its object identity.
 */
export class RowBuilder {
  readonly #buffer = new RowBuffer();
  #messages: readonly Message[] = [];
  #settings: RowSettings | null = null;

  build(
    messages: readonly Message[],
    pending: readonly OutboxEntry[],
    settings: RowSettings,
  ): readonly Row[] {
    this.#buffer.cut(this.#unchanged(messages, settings));
    this.#buffer.settings = settings;
    for (let i = this.#buffer.length; i < messages.length; i++) {
      this.#buffer.add(bubbleOfMessage(messages[i] as Message));
    }
    this.#buffer.end(messages.at(-1)?.seq ?? 0);
    for (const entry of pending) {
      this.#buffer.add(bubbleOfEntry(entry, settings.selfId));
    }
    const rows = this.#buffer.rows.slice();
    this.#buffer.cut(messages.length);
    this.#messages = messages;
    this.#settings = settings;
    return rows;
  }

  /** Returns the number of leading messages whose rows are unchanged since the last build. */
  #unchanged(messages: readonly Message[], settings: RowSettings): number {
    if (this.#settings === null || !sameSettings(this.#settings, settings)) {
      return 0;
    }
    const count = sameUpTo(this.#messages, messages);
    const { events } = this.#settings;
    if (events === settings.events) {
      return count;
    }
    const other = sameUpTo(events, settings.events);
    const changed = [events[other], settings.events[other]].map(
      (event) => event?.afterSeq ?? Number.POSITIVE_INFINITY,
    );
    const next = messages.findIndex(({ seq }) => seq > Math.min(...changed));
    return next < 0 ? count : Math.min(count, next);
  }
}

/** Returns the length of the common prefix. */
function sameUpTo<T>(some: readonly T[], others: readonly T[]): number {
  const max = Math.min(some.length, others.length);
  let count = 0;
  while (count < max && some[count] === others[count]) {
    count++;
  }
  return count;
}

function sameSettings(before: RowSettings, now: RowSettings): boolean {
  return (
    before.selfId === now.selfId &&
    before.newSince === now.newSince &&
    before.hasBefore === now.hasBefore
  );
}

/** A checkpoint of the builder's state between two messages. */
interface Checkpoint {
  readonly rows: number;
  /** The preceding message's row, as it looks with nothing after it. */
  readonly last: BubbleRow | null;
  readonly day: number;
  readonly newLineDrawn: boolean;
  /** The number of events that were placed or skipped. */
  readonly events: number;
}

const INITIAL_CHECKPOINT: Checkpoint = {
  rows: 0,
  last: null,
  day: Number.NEGATIVE_INFINITY,
  newLineDrawn: false,
  events: 0,
};

/** The rows built so far. Adding a message may change the row before it. */
class RowBuffer {
  readonly rows: Row[] = [];
  settings: RowSettings = { selfId: "", newSince: null, hasBefore: false, events: [] };
  /** One checkpoint before each message and the events that precede it. */
  readonly #checkpoints: Checkpoint[] = [];
  #now = INITIAL_CHECKPOINT;

  /** The number of messages. */
  get length(): number {
    return this.#checkpoints.length;
  }

  /** Truncates to the first `count` messages. */
  cut(count: number): void {
    const mark = this.#checkpoints[count];
    if (mark === undefined) {
      return;
    }
    this.#checkpoints.length = count;
    this.rows.length = mark.rows;
    if (mark.last) {
      this.rows[mark.rows - 1] = mark.last;
    }
    this.#now = mark;
  }

  add(bubble: Bubble): void {
    const { selfId, newSince } = this.settings;
    this.#checkpoints.push(this.#now);
    if (bubble.seq !== undefined) {
      this.#addEventsBefore(bubble.seq - 1);
    }
    const before = this.#now.last;
    const newDay = this.#begin(bubble.day, bubble.at);
    const mine = bubble.userId === selfId;
    const newLine =
      !this.#now.newLineDrawn && newSince !== null && !mine && (bubble.seq ?? 0) >= newSince;
    if (newLine) {
      this.rows.push({ kind: "new", key: UNREAD_KEY });
    }
    const first = newDay || newLine || before === null || !sameRun(before.bubble, bubble);
    if (before !== null && !first) {
      const showTime = minute(before.bubble.at) !== minute(bubble.at);
      this.rows[this.rows.length - 1] = rowOf({ ...before, last: false, showTime });
    }
    const row = rowOf({ bubble, mine, first, last: true, showTime: true });
    this.rows.push(row);
    this.#now = {
      ...this.#now,
      rows: this.rows.length,
      last: row,
      newLineDrawn: this.#now.newLineDrawn || newLine,
    };
  }

  /** Adds the events after the last stored message. Pending messages may follow. */
  end(lastSeq: number): void {
    this.#checkpoints.push(this.#now);
    this.#addEventsBefore(lastSeq);
  }

  /** Adds the events up to and including those that follow message `seq`. */
  #addEventsBefore(seq: number): void {
    const { events, hasBefore } = this.settings;
    for (let event = events[this.#now.events]; event && event.afterSeq <= seq;) {
      // Events before the first loaded message appear once the older messages load.
      if (this.#now.rows > 0 || !hasBefore) {
        this.#addEvent(event);
      }
      this.#now = { ...this.#now, rows: this.rows.length, events: this.#now.events + 1 };
      event = events[this.#now.events];
    }
  }

  #addEvent(event: TimelineEvent): void {
    const at = new Date(event.timestamp);
    const newDay = this.#begin(localDay(at), at);
    const before = this.rows.at(-1);
    if (event.kind === "commandResponse") {
      this.rows.push({ kind: "commandResponse", key: `response${event.number}`, response: event });
    } else if (event.kind === "expiredRoot") {
      this.rows.push({ ...event, key: `expired-${event.rootSeq}` });
    } else if (
      !newDay &&
      before?.kind === "event" &&
      before.events.every((item) => sameAction(item, event))
    ) {
      this.rows[this.rows.length - 1] = { ...before, events: [...before.events, event] };
    } else {
      this.rows.push({ kind: "event", key: `event-${event.number}`, events: [event] });
    }
    this.#now = { ...this.#now, last: null };
  }

  /** Adds a date separator if the day is new, and returns whether it did. */
  #begin(day: number, at: Date): boolean {
    const isNew = day > this.#now.day;
    const isShown = isNew && !(this.rows.length === 0 && this.settings.hasBefore);
    if (isShown) {
      this.rows.push({ kind: "day", key: `day-${day}`, at });
    }
    this.#now = { ...this.#now, day: Math.max(day, this.#now.day) };
    return isShown;
  }
}

function sameAction(event: RoomEvent, other: RoomEvent): boolean {
  return event.kind === other.kind && event.kind !== "renamed" && event.byUserId === other.byUserId;
}

type RowVariant = Pick<BubbleRow, "bubble" | "mine" | "first" | "last" | "showTime">;

/** Caches each message's rows, one per variant of its appearance. */
const rowCache = new WeakMap<Bubble, BubbleRow[]>();

function rowOf({ bubble, mine, first, last, showTime }: RowVariant): BubbleRow {
  let known = rowCache.get(bubble);
  if (known === undefined) {
    known = [];
    rowCache.set(bubble, known);
  }
  const same = known.find(
    (row) =>
      row.mine === mine && row.first === first && row.last === last && row.showTime === showTime,
  );
  if (same) {
    return same;
  }
  const row = { kind: "bubble", key: bubble.key, bubble, mine, first, last, showTime } as const;
  known.push(row);
  return row;
}

function sameRun(before: Bubble, after: Bubble): boolean {
  return (
    before.userId === after.userId && Math.abs(after.at.getTime() - before.at.getTime()) <= RUN_MS
  );
}

function minute(at: Date): number {
  return Math.floor(at.getTime() / 60_000);
}
