import { describe, expect, it } from "vitest";
import { nextUnreadDivider } from "./unreadDivider";

describe("the unread divider", () => {
  const arrives = { kind: "message", seq: 8, attended: false, readSeq: 7 } as const;

  it("precedes the first unread message when the room opens", () => {
    const opened = (readSeq: number, unread: number) =>
      nextUnreadDivider(null, { kind: "opened", readSeq, unread });
    expect(opened(4, 5)).toEqual({ since: 5, count: 5 });
    expect(opened(9, 0)).toBeNull();
  });

  it("appears for a message that arrives in the background", () => {
    expect(nextUnreadDivider(null, arrives)).toEqual({ since: 8, count: 1 });
    expect(nextUnreadDivider(null, { ...arrives, attended: true })).toBeNull();
  });

  it("counts further messages that arrive in the background", () => {
    const line = { since: 8, count: 1 };
    expect(nextUnreadDivider(line, { ...arrives, seq: 9 })).toEqual({ since: 8, count: 2 });
    expect(nextUnreadDivider(line, { ...arrives, seq: 9, attended: true })).toBe(line);
  });

  it("stays once read, then moves to the next background message", () => {
    const line = { since: 7, count: 2 };
    const read = { ...arrives, seq: 9, readSeq: 8 };
    expect(nextUnreadDivider(line, { ...read, attended: true })).toBe(line);
    expect(nextUnreadDivider(line, read)).toEqual({ since: 9, count: 1 });
  });
});
