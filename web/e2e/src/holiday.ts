import type { NewRoom } from "@kodama/client";
import { type Account, apiFor, type SendFrame, sendFrames } from "./accounts.js";
import { API_KEY } from "./server.js";
import { eventually, expect } from "./test.js";

/** What a user finds after a week away. */
export const HOLIDAY = {
  users: 2_000,
  rooms: 300,
  unreadRooms: 120,
  unreadMessages: 3_000,
  /** The unread messages of the first room, which has all users. */
  unreadInLargest: 200,
  mentions: 40,
  threads: 25,
} as const;

const MEMBERS = 15;
const AUTHORS = 4;
const GIVEN_NAMES = "Ken Mei Omar Lena Ravi Sofia Noah Yuki Ines Tomas Amara".split(" ");
const FAMILY_NAMES = "Sato Berg Okafor Rossi Novak Chen Silva Khan Mori".split(" ");
const TEAMS = "design sales support platform finance hiring 営業 開発 legal mobile 総務".split(" ");
const TEXTS = [
  "The launch review moved to Thursday.",
  "来週のリリース計画を更新しました。ご確認ください。",
  "I updated the **budget** sheet. The totals for March now include travel and the new licenses.",
  "Looks good to me.",
  "The notes are at https://example.com/notes",
  "承知しました。",
  "Does anyone know why `deploy --check` fails on staging?",
];

function cycle<T>(items: readonly T[], index: number): T {
  return items[index % items.length] as T;
}

function times<T>(length: number, create: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => create(index));
}

function roomOf(index: number, self: string, others: readonly string[]): NewRoom {
  if (index === 0) {
    return { roomType: "channel", name: "company", memberIds: [...others, self] };
  }
  if (index % 5 === 4) {
    return { roomType: "direct", memberIds: [cycle(others, index), self] };
  }
  return {
    roomType: index % 5 === 3 ? "group" : "channel",
    name: `${cycle(TEAMS, index)}-${index}`,
    memberIds: [...times(MEMBERS, (member) => cycle(others, (index % 20) + member)), self],
  };
}

function unreadIn(index: number): number {
  const rest = HOLIDAY.unreadMessages - HOLIDAY.unreadInLargest;
  return index === 0
    ? HOLIDAY.unreadInLargest
    : Math.floor((rest + index - 1) / (HOLIDAY.unreadRooms - 1));
}

/**
 * Creates the holiday data for a user, on a server that no other test uses. Each room starts with
 * a read message of that user.
 *
 * @returns the IDs of the rooms, the unread ones first
 */
export async function createHolidayData(url: string, self: Account): Promise<readonly string[]> {
  const { admin } = apiFor(url, API_KEY);
  const users = await admin.createUsers(
    times(HOLIDAY.users - 1, (index) => ({
      username: `colleague${index}`,
      displayName: `${cycle(GIVEN_NAMES, index)} ${cycle(FAMILY_NAMES, index)}`,
    })),
  );
  const others = users.map(({ userId }) => userId);
  const rooms = times(HOLIDAY.rooms, (index) => roomOf(index, self.userId, others));
  const ids = await admin.createRooms(rooms);
  const content = "I am away next week. What is still open?";
  await sendFrames(
    url,
    self,
    ids.map((room_id) => ({ room_id, content })),
  );
  await awaitStored(self, ids.length);
  for (const id of ids) {
    await self.api.markRead(id, 1);
  }

  const frames = unreadMessages(rooms, ids, self);
  for (const { userId, accessToken } of await admin.createTokens([...frames.keys()])) {
    await sendFrames(url, { token: accessToken }, frames.get(userId) ?? []);
  }
  await awaitStored(self, ids.length + [...frames.values()].flat().length);
  return ids;
}

/** Returns the frames to send, by author. */
function unreadMessages(
  rooms: readonly NewRoom[],
  ids: readonly string[],
  self: Account,
): Map<string, SendFrame[]> {
  const byAuthor = new Map<string, SendFrame[]>();
  const named = rooms.filter(({ roomType }) => roomType !== "direct");
  for (const [index, room] of rooms.slice(0, HOLIDAY.unreadRooms).entries()) {
    const room_id = cycle(ids, index);
    const frames: SendFrame[] = times(unreadIn(index), (number) => ({
      room_id,
      content: cycle(TEXTS, index + number),
    }));
    if (named.slice(0, HOLIDAY.mentions).includes(room)) {
      frames[2] = { room_id, content: `@${self.username} could you check item ${index}?` };
    }
    if (named.slice(0, HOLIDAY.threads).includes(room)) {
      frames.push(...TEXTS.slice(0, 3).map((content) => ({ room_id, content, thread_seq: 1 })));
    }
    const authors = (room.memberIds ?? []).slice(0, -1).slice(0, AUTHORS);
    for (const [number, frame] of frames.entries()) {
      const author = cycle(authors, number);
      byAuthor.set(author, [...(byAuthor.get(author) ?? []), frame]);
    }
  }
  return byAuthor;
}

function awaitStored({ api }: Account, messages: number): Promise<void> {
  const count = async (cursor?: string): Promise<number> => {
    const { rooms, nextCursor } = await api.rooms({ cursor });
    const rest = nextCursor ? await count(nextCursor) : 0;
    return rooms.reduce((sum, { lastSeq }) => sum + lastSeq, rest);
  };
  return eventually(async () => expect(await count()).toBe(messages));
}
