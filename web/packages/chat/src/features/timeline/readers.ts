import type { Member, Message } from "@kodama/client";
import type { MemberList } from "../../chat/store/members";
import type { TimelineEvent } from "./rows";

/** The members whose read marker is at each message, by `seq`. */
export type ReadersAt = ReadonlyMap<number, readonly Member[]>;

const NO_READERS: ReadersAt = new Map();

/**
 * Maps the other members' read markers to the loaded messages. A member is omitted at their own
 * message. Unchanged entries keep their identity, so only rows whose readers changed re-render.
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

/**
 * Returns the index of the last value that does not exceed the limit. The values ascend, with gaps
 * for thread-only replies.
 */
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
 * Removes members who have read nothing since joining. The server marks earlier messages as read
 * for them, but they may not have seen those.
 */
export function withoutNewcomers(list: MemberList, events: readonly TimelineEvent[]): MemberList {
  const cameAfter = new Map(
    events.flatMap((event) => (event.kind === "joined" ? [[event.userId, event.afterSeq]] : [])),
  );
  const readers = [...list.byId].filter(
    ([userId, { readSeq }]) => readSeq > (cameAfter.get(userId) ?? -1),
  );
  return readers.length === list.byId.size ? list : { ...list, byId: new Map(readers) };
}
