import type { TimelineView } from "@kodama/client";
import { beforeEach, expect, it, vi } from "vitest";
import { message, OTHER, room, SELF } from "../../../test/values";
import {
  clearSnapshot,
  loadSnapshot,
  onPageLeave,
  roomsChangedSince,
  saveSnapshot,
} from "./snapshot";

const self = { userId: SELF, username: "self", displayName: "Self" };
const other = { userId: OTHER, username: "other", displayName: "Other" };
const users = new Map([self, other].map((item) => [item.userId, item]));
const read = room({
  lastSeq: 2,
  readSeq: 2,
  lastMessage: message(2),
  notificationSettings: { level: "none" },
});

function keep(stored = read, change: Partial<TimelineView> = {}): void {
  const view = { status: "ready", messages: [message(1), message(2)], ...change } as TimelineView;
  const members = new Map([["r1", [OTHER]]]);
  saveSnapshot(
    { self, users, rooms: new Map([["r1", stored]]), groupMembers: members },
    { roomId: "r1", view },
  );
}

beforeEach(() => localStorage.clear());

it("restores the rooms and the open conversation", () => {
  keep();
  expect(loadSnapshot(SELF)).toEqual({
    userId: SELF,
    blocked: [],
    rooms: [read],
    conversation: { roomId: "r1", messages: [message(1), message(2)] },
    users: [other],
    groupMembers: [["r1", [OTHER]]],
  });
});

it("never returns the cache of another user", () => {
  keep();
  expect(loadSnapshot(OTHER)).toBeNull();
  clearSnapshot();
  expect(loadSnapshot(SELF)).toBeNull();
});

it("omits a conversation that would not open at its end", () => {
  keep(room({ lastSeq: 2, readSeq: 1, unread: 1 }));
  expect(loadSnapshot(SELF)?.conversation).toBeNull();
  keep(read, { messages: [message(1)], hasAfter: true });
  expect(loadSnapshot(SELF)?.conversation).toBeNull();
});

it("returns nothing when storage is blocked", () => {
  vi.spyOn(Storage.prototype, "getItem").mockImplementation(() => {
    throw new DOMException("blocked", "SecurityError");
  });
  expect(loadSnapshot(SELF)).toBeNull();
});

it("distinguishes cached rooms from rooms updated since", () => {
  keep();
  const visit = loadSnapshot(SELF);
  const [stored = read] = visit?.rooms ?? [];
  const rooms = new Map([["r1", stored]]).set("r2", room({ roomId: "r2" }));
  expect([...roomsChangedSince(rooms, visit).keys()]).toEqual(["r2"]);
  expect(roomsChangedSince(rooms, null)).toBe(rooms);
});

it("saves again when a background page closes", () => {
  const saveAgain = vi.fn();
  const end = onPageLeave(saveAgain);
  dispatchEvent(new Event("pagehide"));
  expect(saveAgain).not.toHaveBeenCalled(); // The page is still visible; `visibilitychange` follows.
  vi.spyOn(document, "visibilityState", "get").mockReturnValue("hidden");
  document.dispatchEvent(new Event("visibilitychange"));
  dispatchEvent(new Event("pagehide"));
  end();
  dispatchEvent(new Event("pagehide"));
  expect(saveAgain).toHaveBeenCalledTimes(2);
});
