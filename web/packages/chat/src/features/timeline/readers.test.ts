import { describe, expect, it } from "vitest";
import { joined, member, message, OTHER, SELF } from "../../../test/values";
import type { MemberList } from "../../chat/store/members";
import { readersAt, withoutNewcomers } from "./readers";

function list(...read: [string, number][]): MemberList {
  const byId = new Map(read.map(([userId, readSeq]) => [userId, member(userId, { readSeq })]));
  return { status: "ready", byId, complete: true };
}

const messages = [4, 5, 6].map((seq) => message(seq));
const readerList = (...[members, ...rest]: Parameters<typeof readersAt>) =>
  [...readersAt(members, ...rest)].map(([seq, users]) => [
    seq,
    users.map((member) => member.userId),
  ]);

describe("readersAt", () => {
  it("places each member once, at the last message they read", () => {
    const members = list([SELF, 6], ["ann", 4], ["ben", 6], ["cem", 9]);
    expect(readerList(members, SELF, messages, true)).toEqual([
      [4, ["ann"]],
      [6, ["ben", "cem"]],
    ]);
  });

  it("omits members whose marker is outside the loaded messages", () => {
    expect(readerList(list(["ann", 3], ["ben", 9]), SELF, messages, false)).toEqual([]);
    expect(readerList(list(["ann", 3]), SELF, [], true)).toEqual([]);
  });

  it("omits a member at their own message", () => {
    expect(readerList(list([OTHER, 6]), SELF, messages, true)).toEqual([]);
  });

  it("keeps the same array for unchanged positions", () => {
    const before = readersAt(list(["ann", 4], ["ben", 5]), SELF, messages, true);
    const after = readersAt(list(["ann", 4], ["ben", 6]), SELF, messages, true, before);
    expect(after.get(4)).toBe(before.get(4));
    expect(after.get(5)).toBeUndefined();
  });
});

describe("withoutNewcomers", () => {
  it("omits members who have read nothing since joining", () => {
    const members = list(["ann", 6], ["ben", 6], ["cem", 6]);
    const events = [joined(1, 2, { userId: "ben" }), joined(2, 6, { userId: "cem" })];
    expect([...withoutNewcomers(members, events).byId.keys()]).toEqual(["ann", "ben"]);
    expect(withoutNewcomers(members, [])).toBe(members);
  });

  it("uses the most recent join", () => {
    const events = [joined(1, 2, { userId: "ann" }), joined(2, 6, { userId: "ann" })];
    expect(withoutNewcomers(list(["ann", 6]), events).byId.size).toBe(0);
  });
});
