import type { Chat } from "@kodama/chat";
import { message, room } from "@kodama/chat/testing";
import { expect, test } from "vitest";
import { byLatestActivity, byRoom, countUnread } from "../src/embedded/replies";

function thread(unread: number, lastSeq: number, roomId = "r1") {
  const replies = { count: 3, lastSeq, lastAt: message(lastSeq).timestamp, userIds: [] };
  return { message: message(1, { roomId, replies }), unread, readSeq: 1 };
}

test.each([
  ["messages and replies", { unread: 1, unreadThreads: 1 }, [thread(3, 9)], 4],
  ["a thread that is not loaded as one", { unreadThreads: 2 }, [thread(3, 9), thread(0, 8)], 4],
  ["a reply that is also in the room once", { unread: 1, unreadThreads: 1 }, [thread(1, 5)], 1],
])("counts %s", (_, fields, threads, count) => {
  const counted = room({ lastMessage: message(5), ...fields });

  expect(countUnread({} as Chat, counted, threads)).toBe(count);
});

test("without threads, the room's marker also reads the replies", () => {
  const read = room({ lastSeq: 9, readSeq: 8, unreadThreads: 1 });

  expect(countUnread({ inlinesReplies: true } as Chat, read, [thread(3, 9)])).toBe(1);
});

test("a reply moves its room up", () => {
  const rooms = [
    room({ roomId: "newer", lastMessage: message(5) }),
    room({ roomId: "answered", lastMessage: message(1) }),
  ];

  const sorted = byLatestActivity(rooms, byRoom([thread(0, 9, "answered")]));

  expect(sorted.map(({ roomId }) => roomId)).toEqual(["answered", "newer"]);
});
