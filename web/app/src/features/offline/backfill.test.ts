import { room } from "@kodama/chat/testing";
import type { Room } from "@kodama/client";
import { expect, test } from "vitest";
import { FakeServer } from "../../../test/fake-server";
import { Backfill } from "./backfill";
import { captureState } from "./storedState";

const unread = (roomId: string, change: Partial<Room> = {}) =>
  room({ roomId, lastSeq: 1, unread: 1, ...change });
const MENTION = { unreadMentions: 1, mentions: [{ seq: 1 }] };

/** Returns the rooms whose messages two passes request, and fails on any other request. */
async function fetchedOf(rooms: readonly Room[]): Promise<readonly string[]> {
  const server = new FakeServer();
  server.rooms = rooms;
  await server.connect();
  const kept: string[] = [];
  const backfill = new Backfill(server.chat, (roomId) => kept.push(roomId));
  const catalog = { state: captureState(server.chat), marks: new Map(), summaries: new Map() };
  backfill.request(catalog);
  backfill.request(catalog);
  const fetched = (await server.settle()).map(
    (url) => /^\/rooms\/(\w+)\/messages\?/.exec(url)?.[1] ?? url,
  );
  expect(kept.toSorted()).toEqual(fetched);
  expect([...server.chat.store.getState().rooms.values()]).toMatchObject(
    rooms.map(({ readSeq }) => ({ readSeq })),
  );
  return fetched;
}

test("fetches unread direct messages and mentions once, and leaves them unread", async () => {
  const direct = { roomType: "direct" } as const;
  const fetched = await fetchedOf([
    unread("channel"),
    unread("direct", direct),
    unread("mention", MENTION),
    unread("muted", { ...direct, notificationSettings: { level: "none" } }),
    room({ roomId: "read", ...direct }),
  ]);
  expect(fetched).toEqual(["direct", "mention"]);
});

test("fetches at most 30 rooms, and prefers direct messages", async () => {
  const mentions = Array.from({ length: 40 }, (_, index) => unread(`m${index}`, MENTION));
  const fetched = await fetchedOf([...mentions, unread("z", { roomType: "direct" })]);
  expect(fetched).toHaveLength(30);
  expect(fetched).toContain("z");
});
