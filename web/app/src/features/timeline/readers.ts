import type { Member, Message } from "@kodama/client";
import type { MemberList } from "../../chat/store/members";
import type { TimelineEvent } from "./rows";

/** By the `seq` of a message: who has read up to it, and no further. */
export type ReadersAt = ReadonlyMap<number, readonly Member[]>;

const NO_READERS: ReadersAt = new Map();

/**
 * Where everybody else has got to, among the messages that are here. Who is at a message that they wrote
 * themselves is not told: that goes without saying. People who are where they were before stay the same
 * values, so that only the messages change which somebody came to or left.
 */
export function readersAt(
  members: MemberList,
  selfId: string,
  messages: readonly Message[],
  isWhole: boolean,
  before: ReadersAt = NO_READERS,
): ReadersAt {
  const first = messages[0]?.seq ?? Number.POSITIVE_INFINITY;
  const seqs = messages.map((message) => message.seq);
  const last = messages.at(-1)?.seq ?? 0;
  const found = new Map<number, readonly Member[]>();
  for (const member of members.byId.values()) {
    const { userId, readSeq } = member;
    const isHere = readSeq >= first && (isWhole || readSeq <= last);
    const message = isHere ? messages[lastUpTo(seqs, readSeq)] : undefined;
    if (message && userId !== selfId && message.userId !== userId) {
      const { seq } = message;
      found.set(seq, [...(found.get(seq) ?? []), member]);
    }
  }
  for (const [seq, users] of found) {
    const known = before.get(seq);
    if (known && sameUsers(known, users)) {
      found.set(seq, known);
    }
  }
  return found;
}

/** The index of the last one that is not greater; they ascend, with gaps where only a thread shows something. */
function lastUpTo(seqs: readonly number[], max: number): number {
  let low = 0;
  let high = seqs.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((seqs[middle] ?? 0) <= max) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low - 1;
}

function sameUsers(some: readonly Member[], others: readonly Member[]): boolean {
  return (
    some.length === others.length &&
    some.every(
      ({ userId, displayName }, i) =>
        userId === others[i]?.userId && displayName === others[i]?.displayName,
    )
  );
}

/**
 * Without those who have read nothing since they came in: to the server, nothing that was said before is
 * unread, but they need not have seen it.
 */
export function withoutNewcomers(list: MemberList, events: readonly TimelineEvent[]): MemberList {
  const cameAfter = new Map(
    events.flatMap(({ kind, userId, afterSeq }) => (kind === "joined" ? [[userId, afterSeq]] : [])),
  );
  const readers = [...list.byId].filter(
    ([userId, { readSeq }]) => readSeq > (cameAfter.get(userId) ?? -1),
  );
  return readers.length === list.byId.size ? list : { ...list, byId: new Map(readers) };
}
