import type { TimelineView } from "@kodama/client";
import { beforeEach, expect, it, vi } from "vitest";
import { message, OTHER, room, SELF } from "../../../test/values";
import { forgetLastVisit, heardSince, keepLastVisit, lastVisitOf, whenLeft } from "./snapshot";

const self = { userId: SELF, username: "self", displayName: "Self" };
const other = { userId: OTHER, username: "other", displayName: "Other" };
const people = new Map([self, other].map((one) => [one.userId, one]));
const read = room({
  lastSeq: 2,
  readSeq: 2,
  lastMessage: message(2),
  notificationSettings: { level: "none" },
});

function keep(kept = read, change: Partial<TimelineView> = {}): void {
  const view = { status: "ready", messages: [message(1), message(2)], ...change } as TimelineView;
  const company = new Map([["r1", [OTHER]]]);
  keepLastVisit({ self, people, rooms: new Map([["r1", kept]]), company }, { roomId: "r1", view });
}

beforeEach(() => localStorage.clear());

it("shouldBringBackTheRoomsAndTheConversationThatWasOpen", () => {
  keep();
  expect(lastVisitOf(SELF)).toEqual({
    userId: SELF,
    rooms: [read],
    talk: { roomId: "r1", messages: [message(1), message(2)] },
    people: [other],
    company: [["r1", [OTHER]]],
  });
});

it("shouldShowNobodyWhatAnotherHasSeen", () => {
  keep();
  expect(lastVisitOf(OTHER)).toBeNull();
  forgetLastVisit();
  expect(lastVisitOf(SELF)).toBeNull();
});

it("shouldLeaveOutAConversationThatOpensElsewhereThanAtItsEnd", () => {
  keep(room({ lastSeq: 2, readSeq: 1, unread: 1 }));
  expect(lastVisitOf(SELF)?.talk).toBeNull();
  keep(read, { messages: [message(1)], hasAfter: true });
  expect(lastVisitOf(SELF)?.talk).toBeNull();
});

it("shouldBeginWithNothingWhereStorageIsBlocked", () => {
  vi.spyOn(Storage.prototype, "getItem").mockImplementation(() => {
    throw new DOMException("blocked", "SecurityError");
  });
  expect(lastVisitOf(SELF)).toBeNull();
});

it("shouldTellKeptRoomsFromThoseThatWereHeardOfSince", () => {
  keep();
  const visit = lastVisitOf(SELF);
  const [kept = read] = visit?.rooms ?? [];
  const rooms = new Map([["r1", kept]]).set("r2", room({ roomId: "r2" }));
  expect([...heardSince(rooms, visit).keys()]).toEqual(["r2"]);
  expect(heardSince(rooms, null)).toBe(rooms);
});

it("shouldBeKeptAnewWhenAPageInTheBackgroundEnds", () => {
  const keepAnew = vi.fn();
  const end = whenLeft(keepAnew);
  dispatchEvent(new Event("pagehide"));
  expect(keepAnew).not.toHaveBeenCalled(); // It is seen yet; that it is hidden is told next.
  vi.spyOn(document, "visibilityState", "get").mockReturnValue("hidden");
  document.dispatchEvent(new Event("visibilitychange"));
  dispatchEvent(new Event("pagehide"));
  end();
  dispatchEvent(new Event("pagehide"));
  expect(keepAnew).toHaveBeenCalledTimes(2);
});
