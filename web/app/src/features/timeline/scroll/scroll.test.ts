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

describe("where the list stands", () => {
  it("shouldBeAtTheEndWithinTheThreshold", () => {
    expect(distanceFromEnd(position)).toBe(1500);
    expect(isAtEnd(position)).toBe(false);
    expect(isAtEnd({ ...position, offset: 2500 })).toBe(true);
    expect(isAtEnd({ ...position, offset: 2500 - END_THRESHOLD })).toBe(true);
    expect(isAtEnd({ ...position, offset: 2499 - END_THRESHOLD })).toBe(false);
  });

  it("shouldBeAtTheEndWhenEverythingFits", () => {
    expect(isAtEnd({ offset: 0, viewport: 500, total: 200 })).toBe(true);
  });

  it("shouldAskForOlderOnesBeforeTheTopIsReached", () => {
    expect(shouldLoadBefore({ ...position, offset: 999 })).toBe(true);
    expect(shouldLoadBefore({ ...position, offset: 1001 })).toBe(false);
  });
});

describe("where reading begins", () => {
  it("shouldBeAThirdFromTheTopAndOnPhonesAtTheTop", () => {
    expect(leadOf(900, false)).toBe(300);
    expect(leadOf(700, true)).toBe(36);
  });
});

describe("what is in view", () => {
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

  it("shouldBeTheNewestWhoseEndIsOnTheScreen", () => {
    expect(newestInView(rows, position)).toBe(3);
  });

  it("shouldNotCountWhatIsCutOffOrAbove", () => {
    expect(newestInView(rows.slice(4), position)).toBeNull();
    expect(newestInView(rows.slice(0, 1), position)).toBeNull();
  });

  it("shouldCountAMessageThatFillsTheScreen", () => {
    expect(newestInView([row(900, 4000, 7)], position)).toBe(7);
  });

  it("shouldIgnoreLinesAndWhatIsOnItsWay", () => {
    expect(newestInView([row(1100, 1200)], position)).toBeNull();
  });
});
