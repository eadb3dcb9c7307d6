import { describe, expect, it } from "vitest";
import {
  distanceFromEnd,
  END_THRESHOLD,
  isAtEnd,
  leadOf,
  newestInView,
  shouldLoadBefore,
} from "./scroll";

const position = { offset: 1000, viewport: 500, total: 3000 };

describe("the scroll position", () => {
  it("counts as the end within the threshold", () => {
    expect(distanceFromEnd(position)).toBe(1500);
    expect(isAtEnd(position)).toBe(false);
    expect(isAtEnd({ ...position, offset: 2500 })).toBe(true);
    expect(isAtEnd({ ...position, offset: 2500 - END_THRESHOLD })).toBe(true);
    expect(isAtEnd({ ...position, offset: 2499 - END_THRESHOLD })).toBe(false);
  });

  it("counts as the end when all content fits", () => {
    expect(isAtEnd({ offset: 0, viewport: 500, total: 200 })).toBe(true);
  });

  it("loads older messages before the top is reached", () => {
    expect(shouldLoadBefore({ ...position, offset: 999 })).toBe(true);
    expect(shouldLoadBefore({ ...position, offset: 1001 })).toBe(false);
    expect(shouldLoadBefore({ ...position, offset: 600 }, 600)).toBe(false);
    expect(shouldLoadBefore({ ...position, offset: 300 }, 600)).toBe(true);
    expect(shouldLoadBefore({ ...position, offset: 0 }, 0)).toBe(true);
  });
});

describe("the position of the first unread message", () => {
  it("is a third from the top, or at the top on phones", () => {
    expect(leadOf(900, false)).toBe(300);
    expect(leadOf(700, true)).toBe(36);
  });
});

describe("the newest visible message", () => {
  const row = (start: number, end: number, seq?: number) => {
    return { key: `${start}`, isFirst: false, start, end, seq };
  };
  const rows = [
    row(0, 900, 1),
    row(900, 1200, 2),
    row(1200, 1240),
    row(1240, 1400, 3),
    row(1400, 1600, 4),
  ];

  it("is the last one whose bottom is in the viewport", () => {
    expect(newestInView(rows, position)).toBe(3);
  });

  it("excludes messages that are cut off or above the viewport", () => {
    expect(newestInView(rows.slice(4), position)).toBeNull();
    expect(newestInView(rows.slice(0, 1), position)).toBeNull();
  });

  it("includes a message that fills the viewport", () => {
    expect(newestInView([row(900, 4000, 7)], position)).toBe(7);
  });

  it("ignores separators and pending messages", () => {
    expect(newestInView([row(1100, 1200)], position)).toBeNull();
  });
});
