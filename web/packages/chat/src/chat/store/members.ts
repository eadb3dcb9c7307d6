import type { Member, ReadMark, User } from "@kodama/client";
import { nameComparator } from "@kodama/ui/text";

/** The loaded members of one room. */
export interface MemberList {
  readonly status: "loading" | "ready" | "failed";
  readonly byId: ReadonlyMap<string, Member>;
  /** Whether all members are loaded. */
  readonly complete: boolean;
  /** Whether the room has an active guest, who may not be among the loaded members. */
  readonly hasGuests?: boolean | undefined;
  /** The highest read marker received for a member who is not loaded. */
  readonly unlistedReadSeq?: number;
}

/** The maximum number of members for which per-user read receipts and presence are shown. */
export const SMALL_ROOM = 50;

/** Above this size, only a sample of the members is loaded until the user lists them. */
export const LARGE_ROOM = 500;

/** The maximum number of members that are loaded when a room opens. */
export const INCLUDED_MEMBERS = 100;

export const NO_MEMBERS: MemberList = { status: "loading", byId: new Map(), complete: false };

const RANKS = { owner: 0, admin: 1, member: 2 } as const;

export function withMembers(
  list: MemberList,
  page: readonly Member[],
  complete: boolean,
): MemberList {
  const byId = new Map(list.byId);
  for (const member of page) {
    const known = byId.get(member.userId);
    byId.set(member.userId, {
      ...member,
      readSeq: Math.max(member.readSeq, known?.readSeq ?? 0),
    });
  }
  return { ...list, status: "ready", byId, complete };
}

/** Returns the list with only these users. */
export function retainMembers(list: MemberList, userIds: ReadonlySet<string>): MemberList {
  if ([...list.byId.keys()].every((userId) => userIds.has(userId))) {
    return list;
  }
  return { ...list, byId: new Map([...list.byId].filter(([userId]) => userIds.has(userId))) };
}

/** Applies another user's read marker. */
export function withMemberRead(list: MemberList, mark: ReadMark): MemberList {
  const member = list.byId.get(mark.userId);
  if (member === undefined && !list.complete && mark.seq > (list.unlistedReadSeq ?? 0)) {
    return { ...list, unlistedReadSeq: mark.seq };
  }
  if (member === undefined || mark.seq <= member.readSeq) {
    return list;
  }
  return { ...list, byId: new Map(list.byId).set(mark.userId, { ...member, readSeq: mark.seq }) };
}

/** Sorts users by name, using the phonetic reading if there is one. */
export function byName<T extends User>(users: Iterable<T>, language: string): readonly T[] {
  const compare = nameComparator(language);
  const text = ({ reading, displayName }: User) => reading ?? displayName;
  return [...users].sort((a, b) => compare(text(a), text(b)));
}

/** Sorts the owner first, then admins, then members, each by name. */
export function byRank(list: MemberList, language: string): readonly Member[] {
  return byName(list.byId.values(), language).toSorted((a, b) => RANKS[a.role] - RANKS[b.role]);
}

/**
 * Counts the other members who have read a message. It is queried for each of the user's visible
 * messages, so the markers are sorted once.
 */
export class ReadCounter {
  /** The other members' read markers, ascending. */
  readonly #marks: readonly number[];

  constructor(list: MemberList, selfId: string) {
    this.#marks = [...list.byId.values()]
      .filter((member) => member.userId !== selfId)
      .map((member) => member.readSeq)
      .concat(list.unlistedReadSeq ?? [])
      .sort((a, b) => a - b);
  }

  /** Returns the number of other members who have read the message at `seq`. */
  of(seq: number): number {
    let low = 0;
    let high = this.#marks.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#marks[middle] ?? 0) < seq) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return this.#marks.length - low;
  }
}
