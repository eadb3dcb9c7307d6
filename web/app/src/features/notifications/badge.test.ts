import { room } from "@kodama/chat/testing";
import type { Room } from "@kodama/client";
import { expect, test } from "vitest";
import { inboxCount } from "./badge";

const MUTED = { notificationSettings: { level: "none" } } as const;

test.each<[string, Partial<Room>, number]>([
  ["an unread channel", { unread: 9 }, 0],
  ["a direct room", { roomType: "direct", unread: 9 }, 1],
  ["a group message", { roomType: "group", name: null, unread: 9 }, 1],
  ["a direct room with a mention", { roomType: "direct", unread: 1, mentions: [{ seq: 1 }] }, 1],
  ["two mentions in one room", { mentions: [{ seq: 2 }, { seq: 1 }] }, 1],
  ["a mention and two threads", { mentions: [{ seq: 1 }], unreadThreads: 2 }, 3],
  [
    "a followed thread with a mention",
    { mentions: [{ seq: 2, threadSeq: 1 }], unreadThreads: 1 },
    1,
  ],
  ["a muted direct room", { ...MUTED, roomType: "direct", unread: 9, unreadThreads: 1 }, 0],
  ["mentions in a muted room", { ...MUTED, mentions: [{ seq: 3, threadSeq: 1 }, { seq: 2 }] }, 2],
])("counts %s", (_, state, count) => {
  expect(inboxCount([room(state)])).toBe(count);
});
