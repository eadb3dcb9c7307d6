import type { Room } from "@kodama/client";
import { parseRoute, pathOf } from "@kodama/ui/browser";
import { describe, expect, it } from "vitest";
import { member, message, OTHER, room, SELF } from "../../../test/values";
import {
  byRank,
  NO_MEMBERS,
  ReadCounter,
  retainMembers,
  withMemberRead,
  withMembers,
} from "./members";
import {
  byActivity,
  mergeRoom,
  nextRoom,
  nextUnread,
  type Rooms,
  withMessage,
  withRead,
  withRoomChange,
} from "./rooms";
import { withTyping } from "./typing";

const withRooms = (known: Rooms, more: readonly Room[]): Rooms =>
  new Map([...known, ...more.map((room) => [room.roomId, room] as const)]);

const rooms = new Map([["r1", room({ lastSeq: 5, readSeq: 5, lastMessage: message(5) })]]);

describe("rooms", () => {
  it("counts messages from other users as unread", () => {
    const next = withMessage(rooms, message(6), SELF).get("r1");
    expect(next).toMatchObject({ lastSeq: 6, readSeq: 5, unread: 1, lastMessage: { seq: 6 } });
  });

  it("counts own messages from another device as read once the marker arrives", () => {
    const unread = withMessage(rooms, message(6), SELF);
    const answered = withMessage(unread, message(7, { userId: SELF }), SELF);
    expect(answered.get("r1")).toMatchObject({ lastSeq: 7, readSeq: 5, unread: 1 });
    const read = withRead(answered, { roomId: "r1", userId: SELF, seq: 7 }, SELF);
    expect(read.get("r1")).toMatchObject({ lastSeq: 7, readSeq: 7, unread: 0 });
  });

  it("ignores known messages and unknown rooms", () => {
    expect(withMessage(rooms, message(5), SELF)).toBe(rooms);
    expect(withMessage(rooms, message(4), SELF)).toBe(rooms);
    expect(withMessage(rooms, message(1, { roomId: "unknown" }), SELF)).toBe(rooms);
  });

  it("moves the read marker only forward and updates the count", () => {
    const behind = withMessage(withMessage(rooms, message(6), SELF), message(7), SELF);
    const read = withRead(behind, { roomId: "r1", userId: SELF, seq: 6 }, SELF);
    expect(read.get("r1")).toMatchObject({ readSeq: 6, unread: 1 });
    expect(withRead(read, { roomId: "r1", userId: SELF, seq: 3 }, SELF)).toBe(read);
    expect(withRead(read, { roomId: "r1", userId: OTHER, seq: 7 }, SELF)).toBe(read);
  });

  it("does not regress to a stale response", () => {
    const live = withRead(
      withMessage(rooms, message(6), SELF),
      { roomId: "r1", userId: SELF, seq: 6 },
      SELF,
    );
    const stale = room({
      lastSeq: 5,
      readSeq: 4,
      unread: 1,
      lastMessage: message(5),
      name: "renamed",
    });
    expect(mergeRoom(live.get("r1"), stale)).toMatchObject({
      name: "renamed",
      lastSeq: 6,
      readSeq: 6,
      unread: 0,
      lastMessage: { seq: 6 },
    });
  });

  it("drops a removed or deleted room", () => {
    expect(withRoomChange(rooms, { roomId: "r1", change: "removed" }, SELF).size).toBe(0);
    expect(withRoomChange(rooms, { roomId: "r1", change: "deleted" }, SELF).size).toBe(0);
  });

  it("applies only the fields that a change carries", () => {
    const renamed = withRoomChange(
      rooms,
      { roomId: "r1", change: "updated", name: "new" },
      SELF,
    ).get("r1");
    expect(renamed).toMatchObject({ name: "new", membersCount: 2, role: "member" });
    const other = { roomId: "r1", change: "updated", userId: OTHER, role: "admin" } as const;
    expect(withRoomChange(rooms, other, SELF).get("r1")?.role).toBe("member");
    expect(withRoomChange(rooms, { ...other, userId: SELF }, SELF).get("r1")?.role).toBe("admin");
  });

  it("sorts by activity", () => {
    const many = withRooms(rooms, [
      room({ roomId: "r2", createdAt: "2026-02-01T00:00:00.000Z" }),
      room({ roomId: "r3", createdAt: "2025-02-01T00:00:00.000Z" }),
    ]);
    expect(byActivity(many).map((room) => room.roomId)).toEqual(["r2", "r1", "r3"]);
  });

  it("excludes a previewed channel", () => {
    const looked = withRooms(rooms, [room({ roomId: "r2", role: null })]);
    expect(byActivity(looked).map((room) => room.roomId)).toEqual(["r1"]);
  });

  it("finds the adjacent room and wraps around to the next unread one", () => {
    const sorted = [
      room({ roomId: "r1", unread: 1 }),
      room({ roomId: "r2" }),
      room({ roomId: "r3" }),
      room({ roomId: "r4", unread: 2 }),
    ];
    expect(nextRoom(sorted, undefined, 1)?.roomId).toBe("r1");
    expect(nextRoom(sorted, "r2", 1)?.roomId).toBe("r3");
    expect(nextRoom(sorted, "r1", -1)).toBeUndefined();
    expect(nextUnread(sorted, "r2", 1)?.roomId).toBe("r4");
    expect(nextUnread(sorted, "r4", 1)?.roomId).toBe("r1");
    expect(nextUnread(sorted, "r2", -1)?.roomId).toBe("r1");
    expect(nextUnread(sorted, undefined, -1)?.roomId).toBe("r4");
    expect(nextUnread([room({ unread: 1 })], "r1", 1)).toBeUndefined();
  });
});

describe("members", () => {
  const list = withMembers(
    NO_MEMBERS,
    [
      member(SELF, { readSeq: 9 }),
      member("a", { readSeq: 3 }),
      member("b", { readSeq: 7, role: "owner" }),
    ],
    true,
  );

  it("counts readers excluding the sender", () => {
    const readers = new ReadCounter(list, SELF);
    expect([1, 3, 4, 7, 8].map((seq) => readers.of(seq))).toEqual([2, 2, 1, 1, 0]);
  });

  it("moves read markers only forward", () => {
    const read = withMemberRead(list, { roomId: "r1", userId: "a", seq: 8 });
    expect(new ReadCounter(read, SELF).of(8)).toBe(1);
    expect(withMemberRead(read, { roomId: "r1", userId: "a", seq: 5 })).toBe(read);
    expect(withMemberRead(read, { roomId: "r1", userId: "stranger", seq: 5 })).toBe(read);
    expect(withMembers(read, [member("a", { readSeq: 3 })], true).byId.get("a")?.readSeq).toBe(8);
  });

  it("drops members who left", () => {
    expect([...retainMembers(list, new Set(["a"])).byId.keys()]).toEqual(["a"]);
    expect(retainMembers(list, new Set(list.byId.keys()))).toBe(list);
  });

  it("lists the owner first", () => {
    expect(byRank(list, "en").map((member) => member.userId)).toEqual(["b", "a", SELF]);
  });
});

describe("typing", () => {
  const signal = { roomId: "r1", userId: OTHER, isTyping: true };

  it("keeps the order and removes users who stopped typing", () => {
    const room = withTyping(new Map(), signal, SELF);
    const two = withTyping(room, { ...signal, userId: "u3" }, SELF);
    expect(two.get("r1")).toEqual([OTHER, "u3"]);
    expect(withTyping(two, signal, SELF)).toBe(two);
    const left = withTyping(two, { ...signal, isTyping: false }, SELF);
    expect(left.get("r1")).toEqual(["u3"]);
    expect(withTyping(left, { ...signal, userId: "u3", isTyping: false }, SELF).has("r1")).toBe(
      false,
    );
  });

  it("ignores the current user", () => {
    expect(withTyping(new Map(), { ...signal, userId: SELF }, SELF).size).toBe(0);
  });
});

describe("routes", () => {
  it("round-trips routes through their paths", () => {
    for (const route of [
      { page: "home" },
      { page: "room", roomId: "12/3 あ" },
      { page: "manage", section: "legal-holds" },
      { page: "register" },
    ] as const) {
      expect(parseRoute(pathOf(route))).toEqual(route);
    }
  });

  it("falls back to home for unknown paths", () => {
    expect(parseRoute("/nowhere")).toEqual({ page: "home" });
    expect(parseRoute("/r/%E0%A4%A")).toEqual({ page: "home" });
  });
});
