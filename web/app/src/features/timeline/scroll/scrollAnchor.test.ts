import { describe, expect, it } from "vitest";
import { NEW } from "../rows";
import { Keeper, type ListOnScreen } from "./scrollAnchor";

/** A list whose rows have these heights, under a bar of 60 pixels, in a window of 500. */
class FakeList implements ListOnScreen {
  offset = 0;
  top = 60;
  viewport = 500;
  isWhole = true;
  attended = true;
  lead = 150;
  heights: [string, number][];

  constructor(heights: [string, number][]) {
    this.heights = heights;
  }

  get total() {
    return this.heights.reduce((sum, [, height]) => sum + height, 0);
  }
  get height() {
    return this.total;
  }
  get lastKey() {
    return this.heights.at(-1)?.[0];
  }
  get rows() {
    return this.heights.map(([key, height], i) => {
      const start = this.startOf(key) ?? 0;
      return { key, isFirst: i === 0, start, end: start + height };
    });
  }
  startOf(key: string) {
    const index = this.heights.findIndex(([other]) => other === key);
    return index < 0
      ? null
      : this.heights.slice(0, index).reduce((sum, [, height]) => sum + height, 0);
  }
  scrollTo(offset: number) {
    this.offset = Math.max(0, Math.min(offset, this.total - this.viewport));
  }
  /** From the upper edge of the window. */
  seen(key: string) {
    return (this.startOf(key) ?? Number.NaN) - this.offset + this.top;
  }
}

const many = (count: number, from = 0) =>
  Array.from({ length: count }, (_, i): [string, number] => [`r${from + i}`, 100]);

describe("the place that is kept", () => {
  it("shouldBeTheEndUntilTheReaderMovesUp", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    keeper.toEnd(list);
    expect(list.offset).toBe(1_500);
    list.heights.push(["more", 300]);
    keeper.rowsChanged(list);
    expect(list.offset).toBe(1_800);

    list.offset = 900;
    keeper.scrolled(list);
    list.heights.push(["yet more", 300]);
    keeper.keep(list);
    expect(keeper.atEnd).toBe(false);
    expect(list.offset).toBe(900);
  });

  it("returns to the end after the virtualizer scrolls to a stale offset", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    keeper.toEnd(list);
    list.heights.push(["more", 71]);
    keeper.rowsChanged(list);

    list.scrollTo(1_538);
    keeper.adjusted();
    keeper.rowsChanged(list);
    keeper.scrolled(list);

    expect(list.offset).toBe(1_571);
  });

  it("shouldNotGoUnderABarThatComesAboveTheListLater", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    list.lead = 36;
    keeper.toRow("r9", list);
    expect(list.seen("r9")).toBe(96);
    list.top += 44;
    list.viewport -= 44;
    keeper.keep(list);
    expect(list.seen("r9")).toBe(list.top + 36);
  });

  it("shouldStayALittleAboveTheEndTillSomethingComesIn", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    list.offset = 1_460;
    keeper.scrolled(list);
    list.viewport = 300;
    keeper.keep(list);
    expect(list.offset).toBe(1_660);
    list.heights.push(["more", 100]);
    keeper.keep(list);
    expect(list.offset).toBe(1_800);
  });

  it("shouldBeTheFirstRowThatBeginsOnTheScreen", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    list.offset = 450;
    keeper.scrolled(list);
    const before = list.seen("r5");

    // Older ones, a higher row above, a bar above the list, a keyboard below it.
    list.heights.unshift(...many(10, 100));
    list.heights[12] = ["r2", 700];
    list.top += 40;
    list.viewport -= 240;
    keeper.keep(list);
    expect(list.seen("r5")).toBe(before);
  });

  it("shouldNotTakeAnEdgeThatMovesForAReaderWhoDoes", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    keeper.toEnd(list);
    const bar = (height: number) => {
      list.top += height;
      list.viewport -= height;
      // The browser tells of the last time that the list was put right, before it tells of the bar.
      keeper.scrolled(list);
      keeper.keep(list);
    };
    bar(40);
    expect(list.offset).toBe(list.total - list.viewport);
    list.offset = 450;
    keeper.scrolled(list);
    const before = list.seen("r5");
    bar(-40);
    bar(40);
    expect(list.seen("r5")).toBe(before);
  });

  it("shouldNotBeTheVeryFirstWhichChangesWhenOlderOnesCome", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    keeper.scrolled(list);
    list.heights[0] = ["r0", 60];
    list.heights.unshift(...many(10, 100));
    keeper.keep(list);
    expect(list.seen("r1")).toBe(160);
  });

  it("shouldNotFollowTheEndOfWhatIsNotTheEndOfTheRoom", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    list.isWhole = false;
    list.offset = 1_500;
    keeper.scrolled(list);
    list.heights.push(...many(20, 100));
    keeper.keep(list);
    expect(list.offset).toBe(1_500);
  });
});

describe("the line of new messages", () => {
  it("shouldStandInItsPlaceOrAllBelowItFit", () => {
    const keeper = new Keeper();
    const list = new FakeList([...many(20), [NEW, 40], ...many(20, 100)]);
    keeper.toNew(list);
    expect(list.seen(NEW)).toBe(60 + 150);
    list.heights.splice(22);
    keeper.toNew(list);
    expect(list.offset).toBe(list.total - list.viewport);
    keeper.arrived(list);
    expect(keeper.atEnd).toBe(true);
  });

  it("shouldStayOnTheScreenWhileNobodyLooks", () => {
    const keeper = new Keeper();
    const list = new FakeList(many(20));
    keeper.toEnd(list);
    list.attended = false;
    list.heights.push([NEW, 40], ...many(2, 100));
    keeper.keep(list);
    expect(list.offset).toBe(list.total - list.viewport);
    list.heights.push(...many(30, 200));
    keeper.keep(list);
    expect(list.seen(NEW)).toBe(60 + 150);
  });

  it("shouldNotBeGoneBackToWhenItIsFarAbove", () => {
    const keeper = new Keeper();
    const list = new FakeList([[NEW, 40], ...many(20)]);
    keeper.toEnd(list);
    list.attended = false;
    list.heights.push(...many(1, 100));
    keeper.keep(list);
    expect(list.offset).toBe(list.total - list.viewport);
  });
});
