import { STORED_MESSAGES } from "@kodama/chat";
import { type Message, mergeNewer, type TimelineSnapshot } from "@kodama/client";
import { filterMessages, messagesIn, type StoredState } from "./storedState";

/* Decides what the offline copy may contain. Any tab can write, including one that is out of date. */

const MAX_TIMELINES = 50;
const DAY_MS = 86_400_000;

/** The latest that is known about a room. It outlives the membership, so that no tab restores the room. */
export interface RoomMark {
  /** The highest revision of its messages. */
  readonly rev: number;
  readonly isMember: boolean;
  /** When the server reported `isMember`. */
  readonly atMs: number;
}

/** Describes a stored timeline, so that a write does not have to read it. */
export interface TimelineSummary {
  readonly rev: number;
  readonly lastSeq: number;
  readonly firstAtMs: number;
  readonly userIds: readonly string[];
  /** When the room was opened, or fetched for its unread messages. 0 if it was only prefetched. */
  readonly openedAtMs: number;
}

/** The main record of the copy. The maps are by room ID. */
export interface Catalog {
  readonly state: StoredState;
  readonly marks: ReadonlyMap<string, RoomMark>;
  /** Least recently opened first. */
  readonly summaries: ReadonlyMap<string, TimelineSummary>;
}

/** A tab's state and marks, and what else has changed since its last write. */
export interface Batch extends Pick<Catalog, "state" | "marks"> {
  /** Null deletes a timeline. */
  readonly timelines?: ReadonlyMap<string, TimelineSnapshot | null>;
  readonly openedAtMs?: ReadonlyMap<string, number>;
  /** Edited and deleted messages. They also apply to timelines that only another tab has opened. */
  readonly changes?: readonly Message[];
}

/** Returns the new catalog and the timelines to write. Those without a summary must be deleted. */
export async function applyBatch(
  stored: Catalog | undefined,
  batch: Batch,
  readTimeline: (roomId: string) => Promise<TimelineSnapshot>,
): Promise<{ readonly catalog: Catalog; readonly timelines: readonly TimelineSnapshot[] }> {
  const marks = mergeMarks(stored?.marks, batch.marks);
  const isCurrent = (roomId: string, rev = 0) => rev >= (marks.get(roomId)?.rev ?? 0);
  const rooms = batch.state.rooms.filter(({ roomId }) => marks.get(roomId)?.isMember !== false);
  /** By room of the user: the time before which messages have expired. */
  const cutoffs = new Map(
    rooms.map(({ roomId, retentionDays = batch.state.retentionDays }) => [
      roomId,
      retentionDays ? Date.now() - retentionDays * DAY_MS : Number.NEGATIVE_INFINITY,
    ]),
  );
  const isReadable = ({ roomId, timestamp }: Message) =>
    Date.parse(timestamp) >= (cutoffs.get(roomId) ?? Number.POSITIVE_INFINITY);

  const written: TimelineSnapshot[] = [];
  const kept: [string, TimelineSummary][] = [];
  for (const [roomId, cutoff] of cutoffs) {
    const known = stored?.summaries.get(roomId);
    const offered = batch.timelines?.get(roomId);
    const changes = batch.changes?.filter((message) => message.roomId === roomId) ?? [];
    const openedAtMs = Math.max(known?.openedAtMs ?? 0, batch.openedAtMs?.get(roomId) ?? 0);
    const source =
      offered && isCurrent(roomId, offered.rev)
        ? offered
        : known && (changes.length > 0 || known.firstAtMs < cutoff) && (await readTimeline(roomId));
    const timeline = source && trim(source, changes, isReadable);
    const summary = timeline ? summarize(timeline) : known;
    if (summary && offered !== null) {
      kept.push([roomId, { ...summary, openedAtMs }]);
      written.push(...(timeline ? [timeline] : []));
    }
  }
  const summaries = new Map(
    kept.sort(([, a], [, b]) => a.openedAtMs - b.openedAtMs).slice(-MAX_TIMELINES),
  );

  // A tab that has missed changes of a room can only keep the messages that the copy already has.
  const versions = new Set(stored && messagesIn(stored.state).map(versionOf));
  const groupMembers = new Map([...batch.state.groupMembers].filter(([id]) => cutoffs.has(id)));
  const state = filterMessages(
    { ...batch.state, rooms, groupMembers },
    (message) =>
      isReadable(message) &&
      !batch.changes?.some((change) => supersedes(change, message)) &&
      (isCurrent(message.roomId, batch.marks.get(message.roomId)?.rev) ||
        versions.has(versionOf(message))),
  );
  const profiles = new Map(
    [...(stored?.state.users ?? []), ...state.users].map((user) => [user.userId, user]),
  );
  const users = [...namedUsers({ state, summaries })].flatMap((id) => profiles.get(id) ?? []);
  return {
    catalog: { state: { ...state, users }, marks, summaries },
    timelines: written.filter(({ roomId }) => summaries.has(roomId)),
  };
}

/** Returns the IDs of the users whose profiles the copy needs. */
export function namedUsers({ state, summaries }: Omit<Catalog, "marks">): ReadonlySet<string> {
  return new Set([
    ...messagesIn(state).flatMap(usersOf),
    ...[...state.groupMembers.values()].flat(),
    ...[...summaries.values()].flatMap(({ userIds }) => userIds),
  ]);
}

function mergeMarks(stored: Catalog["marks"] | undefined, offered: Catalog["marks"]) {
  const marks = new Map(stored);
  for (const [roomId, mark] of offered) {
    const known = marks.get(roomId) ?? mark;
    const later = known.atMs > mark.atMs ? known : mark;
    marks.set(roomId, { ...later, rev: Math.max(known.rev, mark.rev) });
  }
  return marks;
}

/** Applies changes, and drops the messages that have expired or exceed the limit. */
function trim(
  timeline: TimelineSnapshot,
  changes: readonly Message[],
  isReadable: (message: Message) => boolean,
): TimelineSnapshot {
  // As on the server, a message expires only after all earlier ones.
  const first = timeline.messages.findIndex(isReadable);
  const messages = (first < 0 ? [] : timeline.messages.slice(first))
    .slice(-STORED_MESSAGES)
    .map((message) => changes.filter(({ seq }) => seq === message.seq).reduce(mergeNewer, message));
  const hasBefore = timeline.hasBefore || messages.length < timeline.messages.length;
  return { ...timeline, messages, hasBefore };
}

/** Returns undefined if all messages were dropped. An empty room has a summary. */
function summarize({ messages, rev, hasBefore, expiredSeq }: TimelineSnapshot) {
  const [first] = messages;
  if (!first && hasBefore) {
    return undefined;
  }
  return {
    rev,
    lastSeq: messages.at(-1)?.seq ?? expiredSeq,
    firstAtMs: first ? Date.parse(first.timestamp) : Number.POSITIVE_INFINITY,
    userIds: [...new Set(messages.flatMap(usersOf))],
  };
}

function supersedes(change: Message, { messageId, rev = 0 }: Message): boolean {
  return change.messageId === messageId && (change.rev ?? 0) > rev;
}

function versionOf({ messageId, rev }: Message): string {
  return `${messageId}/${rev}`;
}

function usersOf(message: Message): readonly string[] {
  const { mentions = [], forwarded, reactions = [], replies, request } = message;
  return [
    ...[message, forwarded, ...mentions].flatMap((part) => part?.userId ?? []),
    ...(request ? [request.requesterId, ...request.assignees.map(({ userId }) => userId)] : []),
    ...[replies, ...reactions].flatMap((part) => part?.userIds ?? []),
  ];
}
