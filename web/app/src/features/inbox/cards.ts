import {
  type FollowedThread,
  isDirectMessage,
  isInRoom,
  type Message,
  type ReadPositions,
  type Room,
} from "@kodama/client";
import { isUnreadMention } from "../../chat/store/mentions";
import { isMuted } from "../../chat/store/muted";
import { byActivity, type Rooms } from "../../chat/store/rooms";

/** The number of new messages on a card. */
export const CARD_SIZE = 5;

/** One entry of the inbox: a room, a thread, or under Mentions a single message. */
export interface Card {
  readonly key: string;
  readonly room: Room;
  /** The first message, if the card belongs to a thread. */
  readonly rootSeq?: number | undefined;
  /** The card shows the messages after this one. Absent if it shows only `featured` ones. */
  readonly afterSeq?: number | undefined;
  /** The newest known position. Marking the card as read ends there. */
  readonly lastSeq: number;
  /** Messages that the card shows wherever they are: a thread's first message, and mentions. */
  readonly featured: readonly number[];
  /** A message that came with the list, and needs no request. */
  readonly listed?: Message | undefined;
  readonly unread: number;
  /** The unread mentions, oldest first. */
  readonly mentions: readonly number[];
}

export function isUnread({ unread, mentions }: Card): boolean {
  return unread > 0 || mentions.length > 0;
}

/** Whether a stored or pending message is in the card's room or thread. */
export function belongsTo(
  { room, rootSeq }: Card,
  message: Parameters<typeof isInRoom>[0] & { readonly roomId: string },
): boolean {
  return (
    message.roomId === room.roomId &&
    (rootSeq === undefined ? isInRoom(message) : message.threadSeq === rootSeq)
  );
}

export function positionsOf({
  room,
  rootSeq,
  lastSeq: seq,
  unread,
  mentions,
}: Card): ReadPositions {
  const marker = rootSeq === undefined ? { seq } : { threads: [{ threadSeq: rootSeq, seq }] };
  return { roomId: room.roomId, mentions, ...(unread > 0 && marker) };
}

function cardOf(
  room: Room,
  rootSeq: number | undefined,
  source: Pick<Room, "unread" | "readSeq" | "lastSeq"> | undefined,
  listed: Message | undefined,
): Card {
  const mentions = (room.mentions ?? [])
    .filter(({ threadSeq }) => threadSeq === rootSeq)
    .map(({ seq }) => seq)
    .sort((a, b) => a - b);
  return {
    key: `${room.roomId}-${rootSeq ?? 0}`,
    room,
    rootSeq,
    afterSeq: source?.unread ? source.readSeq : undefined,
    lastSeq: (source ?? room).lastSeq,
    featured: [...(rootSeq ? [rootSeq] : []), ...mentions.slice(0, CARD_SIZE)],
    listed,
    unread: source?.unread ?? 0,
    mentions,
  };
}

export function threadCards(rooms: Rooms, threads: readonly FollowedThread[]): Card[] {
  return threads.flatMap(({ message, unread, readSeq }) => {
    const room = rooms.get(message.roomId);
    const lastSeq = message.replies?.lastSeq ?? readSeq;
    return room ? cardOf(room, message.seq, { unread, readSeq, lastSeq }, message) : [];
  });
}

export function mentionCards(rooms: Rooms, messages: readonly Message[]): Card[] {
  return messages.flatMap((message) => {
    const { roomId, seq } = message;
    const room = rooms.get(roomId);
    return room
      ? {
          key: message.messageId,
          room,
          rootSeq: message.threadSeq,
          lastSeq: seq,
          featured: [seq],
          listed: message,
          unread: 0,
          mentions: isUnreadMention(room, seq) ? [seq] : [],
        }
      : [];
  });
}

/**
 * Returns everything unread: direct messages, mentions, threads, favorites, then the rest, each by
 * latest activity. A muted room contributes only its mentions.
 */
export function unreadCards(
  rooms: Rooms,
  threads: readonly FollowedThread[],
  favorites: readonly string[],
  blocked: ReadonlySet<string>,
): Card[] {
  const followed = threadCards(rooms, threads).filter(
    ({ room }) => !isMuted(room.notificationSettings),
  );
  const cards = new Map(followed.map((card) => [card.key, card]));
  for (const room of byActivity(
    new Map([...rooms].filter(([, room]) => room.unread || room.unreadMentions)),
  )) {
    const own = cardOf(
      room,
      undefined,
      isMuted(room.notificationSettings) ? undefined : room,
      room.lastMessage,
    );
    const roots = new Set(room.mentions?.flatMap(({ threadSeq }) => threadSeq ?? []));
    for (const card of [
      own,
      ...[...roots].map((root) => cardOf(room, root, undefined, undefined)),
    ]) {
      cards.set(card.key, cards.get(card.key) ?? card);
    }
  }
  const rank = ({ room, rootSeq, mentions }: Card) =>
    [
      isDirectMessage(room),
      mentions.length > 0,
      rootSeq !== undefined,
      favorites.includes(room.roomId),
      true,
    ].indexOf(true);
  return [...cards.values()]
    .filter((card) => isUnread(card) && !blocked.has(card.room.peer?.userId ?? ""))
    .sort((a, b) => rank(a) - rank(b));
}

/** Keeps the messages of the `held` cards, even after the user has read them or replied. */
export function withHeld(
  cards: readonly Card[],
  held: ReadonlyMap<string, Card>,
  rooms: Rooms,
): Card[] {
  const byKey = new Map(cards.map((card) => [card.key, card]));
  for (const [key, before] of held) {
    const room = rooms.get(before.room.roomId);
    if (room) {
      const now = byKey.get(key) ?? { ...before, room, unread: 0, mentions: [] };
      // A message that arrives after the card was read resets it.
      const isRenewed = (now.afterSeq ?? 0) >= before.lastSeq;
      const featured = [...new Set([...before.featured, ...now.featured])].slice(-CARD_SIZE - 1);
      byKey.set(
        key,
        isRenewed ? now : { ...now, afterSeq: before.afterSeq ?? now.afterSeq, featured },
      );
    }
  }
  return [...byKey.values()];
}

/** Puts the cards that have been on screen first, in that order, so that none of them moves. */
export function inSeenOrder(cards: readonly Card[], seen: ReadonlySet<string>): Card[] {
  const byKey = new Map(cards.map((card) => [card.key, card]));
  return [...new Set([...seen, ...byKey.keys()])].flatMap((key) => byKey.get(key) ?? []);
}
