import type { Message, Room, TimelineView, User } from "@kodama/client";
import { LAST_VISIT, remember, remembered } from "../../browser/storage";
import { byActivity, type Rooms } from "./rooms";

/** Another build of the page may think of rooms and messages in another way. */
const BUILD = import.meta.url;
const MOST_ROOMS = 100;
const MOST_MESSAGES = 50;

/** The conversation that was open, read to its end. */
export interface LastTalk {
  readonly roomId: string;
  readonly messages: readonly Message[];
}

/** What somebody saw when they last left the page. It is there at once, until the server has answered. */
export interface LastVisit {
  readonly userId: string;
  readonly rooms: readonly Room[];
  readonly talk: LastTalk | null;
  /** Who wrote in it, and whom rooms are called after. */
  readonly people: readonly User[];
  /** What the list of rooms does not tell: it is asked for again, once the list is there. */
  readonly company: readonly (readonly [string, readonly string[]])[];
}

/**
 * Calls back whenever somebody leaves the page, and again when a page in the background ends: what was
 * deleted meanwhile is not to be seen on the next visit. Returns what ends that.
 */
export function whenLeft(keep: () => void): () => void {
  const left = () => {
    if (document.visibilityState === "hidden") {
      keep();
    }
  };
  document.addEventListener("visibilitychange", left);
  addEventListener("pagehide", left);
  return () => {
    document.removeEventListener("visibilitychange", left);
    removeEventListener("pagehide", left);
  };
}

/** What the next visit begins with. */
export function keepLastVisit(
  {
    self,
    rooms,
    people,
    company,
  }: {
    readonly self: User;
    readonly rooms: Rooms;
    readonly people: ReadonlyMap<string, User>;
    readonly company: ReadonlyMap<string, readonly string[]>;
  },
  open: { readonly roomId: string; readonly view: TimelineView } | null,
): void {
  const talk = open && talkOf(rooms.get(open.roomId), open.view);
  const kept = byActivity(rooms).slice(0, MOST_ROOMS);
  const others = [...company].filter(([roomId]) => kept.some((room) => room.roomId === roomId));
  const named = new Set([
    ...(talk?.messages.map(({ userId }) => userId) ?? []),
    ...others.flatMap(([, userIds]) => userIds),
  ]);
  const visit: LastVisit = {
    userId: self.userId,
    rooms: kept,
    talk,
    people: [...named].flatMap((userId) => people.get(userId) ?? []),
    company: others,
  };
  remember(LAST_VISIT, JSON.stringify({ build: BUILD, visit }));
}

/** That of this person, if it was the last in this browser. */
export function lastVisitOf(userId: string): LastVisit | null {
  try {
    const { build, visit } = JSON.parse(remembered(LAST_VISIT) ?? "{}");
    return build === BUILD && visit.userId === userId ? visit : null;
  } catch {
    return null; // It was cut short, or somebody else's.
  }
}

export function forgetLastVisit(): void {
  remember(LAST_VISIT, null);
}

/** The rooms of which something was heard since. */
export function heardSince(rooms: Rooms, visit: LastVisit | null): Rooms {
  const kept = new Set(visit?.rooms);
  return kept.size === 0 ? rooms : new Map([...rooms].filter(([, room]) => !kept.has(room)));
}

/** Nothing where something is unread: that is to be seen from its beginning. */
function talkOf(room: Room | undefined, { status, messages }: TimelineView): LastTalk | null {
  const isRead = room?.unread === 0 && messages.at(-1)?.seq === room.lastSeq;
  return room && isRead && status === "ready"
    ? { roomId: room.roomId, messages: messages.slice(-MOST_MESSAGES) }
    : null;
}
