import type { Message, OutboxEntry, RoomEvent } from "@kodama/client";
import type { CommandResponse } from "../../chat/store/store";
import { type Bubble, bubbleOfEntry, bubbleOfMessage, localDay } from "./bubble";

export interface BubbleRow {
  readonly kind: "bubble";
  readonly key: string;
  readonly bubble: Bubble;
  readonly mine: boolean;
  /** First of a run of one author: it carries the name and the avatar. */
  readonly first: boolean;
  /** Last of a run: a little space follows. */
  readonly last: boolean;
  /** Whether the time is shown: not where the next of the run has the same minute. */
  readonly showTime: boolean;
}

/** One line of the message list. */
export type Row =
  | BubbleRow
  | { readonly kind: "day"; readonly key: string; readonly at: Date }
  | { readonly kind: "new"; readonly key: string }
  | { readonly kind: "commandResponse"; readonly key: string; readonly response: CommandResponse }
  | EventRow;

/** What has its place among the messages and is none. */
export type TimelineEvent = RoomEvent | CommandResponse;

/** Who came or went, or what the room was named; people who did the same one after another are told of at once. */
export interface EventRow {
  readonly kind: "event";
  readonly key: string;
  readonly events: readonly RoomEvent[];
}

/** The key of the line of new messages. */
export const UNREAD_KEY = "new";

export interface RowSettings {
  readonly selfId: string;
  /** The first `seq` that was unread; null for no line. */
  readonly newSince: number | null;
  /**
   * Whether older messages may come before these. Then the first row is a message and not its day:
   * the list keeps the first row on the screen in its place while older ones come in above it, and
   * the line of a day would move away with them. (The day floats above the list meanwhile.)
   */
  readonly hasBefore: boolean;
  /** What happened besides the messages, ascending: each stands after the message that it followed. */
  readonly events: readonly TimelineEvent[];
}

/** A pause after which an author is named again. */
const RUN_MS = 5 * 60_000;

/**
 * Makes the lines of a room: messages in their order, then what is being sent, with a line before
 * each day's first message and one before the first unread message of somebody else. A day never
 * begins twice, though clocks of senders differ.
 *
 * It remembers what it made of the messages and begins again at the first one that is another now.
 * A row that looks as before is the same object as before, whatever has changed around it.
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

  /** How many messages make the same rows as the last time, from the first on. */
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

/** How many are the same in both, from the first on. */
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

/** Where the lines stand between two bubbles. */
interface Checkpoint {
  readonly rows: number;
  /** The bubble right before, as it looks while nothing follows it. */
  readonly last: BubbleRow | null;
  readonly day: number;
  readonly newLineDrawn: boolean;
  /** How many events have their place, or none among these messages. */
  readonly events: number;
}

const INITIAL_CHECKPOINT: Checkpoint = {
  rows: 0,
  last: null,
  day: Number.NEGATIVE_INFINITY,
  newLineDrawn: false,
  events: 0,
};

/** The lines so far; each bubble that is added may change how the one before it looks. */
class RowBuffer {
  readonly rows: Row[] = [];
  settings: RowSettings = { selfId: "", newSince: null, hasBefore: false, events: [] };
  /** Before each bubble and what happened right before it. */
  readonly #checkpoints: Checkpoint[] = [];
  #now = INITIAL_CHECKPOINT;

  /** How many bubbles there are. */
  get length(): number {
    return this.#checkpoints.length;
  }

  /** Goes back to the first so many bubbles. */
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

  /** The messages end here, with what happened after the last of them; what is being sent may follow. */
  end(lastSeq: number): void {
    this.#checkpoints.push(this.#now);
    this.#addEventsBefore(lastSeq);
  }

  /** Adds what happened up to after a message. */
  #addEventsBefore(seq: number): void {
    const { events, hasBefore } = this.settings;
    for (let event = events[this.#now.events]; event && event.afterSeq <= seq; ) {
      // What came before the first message that is here is told with those before it.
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

  /** Adds the line of a day, unless it has begun; says whether it did. */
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

/** The rows that were made of a bubble, one for each way it has looked. */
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
