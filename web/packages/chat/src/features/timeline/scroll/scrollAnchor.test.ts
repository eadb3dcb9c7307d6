import { describe, expect, it } from "vitest";
import { UNREAD_KEY } from "../rows";
import { ScrollAnchor, type ScrollView } from "./scrollAnchor";

/** A list with these row heights, below a 60-pixel bar, in a 500-pixel viewport. */
class FakeList implements ScrollView {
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
  /** The rows `m1`, `m2` and so on are messages of another user. */
  get lastSeq() {
    return this.heights.filter(([key]) => /^m\d/.test(key)).length;
  }
  incomingAfter(seq: number) {
    return seq < this.lastSeq ? { key: `m${seq + 1}`, seq: seq + 1 } : undefined;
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
  /** Returns a row's distance from the top of the window. */
  seen(key: string) {
    return (this.startOf(key) ?? Number.NaN) - this.offset + this.top;
  }
}

const many = (count: number, from = 0) =>
  Array.from({ length: count }, (_, i): [string, number] => [`r${from + i}`, 100]);

describe("the scroll anchor", () => {
  it.each([
    ["keeps it in view when the rows below it grow", "r4", 160],
    ["follows a new row", "r5", -540],
  ])("after a jump to a row near the end, %s", (_, key, top) => {
    const list = new FakeList(many(5));
    const anchor = new ScrollAnchor();
    anchor.toRow("r1", list);
    anchor.arrived(list);

    list.heights = [...list.heights.filter(([other]) => other !== key), [key, 700]];
    anchor.rowsChanged(list);

    expect(list.seen("r1")).toBe(top);
  });

  it("follows the end until the user scrolls up", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.toEnd(list);
    expect(list.offset).toBe(1_500);
    list.heights.push(["more", 300]);
    anchor.rowsChanged(list);
    expect(list.offset).toBe(1_800);

    list.offset = 900;
    anchor.scrolled(list);
    list.heights.push(["yet more", 300]);
    anchor.restore(list);
    expect(anchor.atEnd).toBe(false);
    expect(list.offset).toBe(900);
  });

  it("stops at the first message of a batch that is taller than the viewport", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    const receive = (count: number) => {
      for (let i = 0; i < count; i++) {
        list.heights.push([`m${list.lastSeq + 1}`, 100]);
      }
      anchor.rowsChanged(list);
    };
    anchor.toEnd(list);
    receive(5);
    anchor.pass(5);
    receive(5);
    expect(anchor.atEnd).toBe(true);

    receive(5);
    expect([anchor.stoppedAt, list.seen("m6")]).toEqual([6, 250]);
    anchor.toEnd(list);
    expect(list.offset).toBe(list.total - list.viewport);
  });

  it("returns to the end after the virtualizer scrolls to a stale offset", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.toEnd(list);
    list.heights.push(["more", 71]);
    anchor.rowsChanged(list);

    list.scrollTo(1_538);
    anchor.adjusted();
    anchor.rowsChanged(list);
    anchor.scrolled(list);

    expect(list.offset).toBe(1_571);
  });

  it("returns to an unseen message after the virtualizer scrolls to a stale offset", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.toEnd(list);
    const stale = list.offset;
    for (let seq = 1; seq <= 15; seq++) {
      list.heights.push([`m${seq}`, 100]);
    }
    anchor.rowsChanged(list);

    list.scrollTo(stale);
    anchor.adjusted();
    anchor.rowsChanged(list);
    anchor.scrolled(list);

    expect([anchor.stoppedAt, list.seen("m1")]).toEqual([1, 250]);
  });

  it("keeps a row clear of a bar that appears above the list", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    list.lead = 36;
    anchor.toRow("r9", list);
    expect(list.seen("r9")).toBe(96);
    list.top += 44;
    list.viewport -= 44;
    anchor.restore(list);
    expect(list.seen("r9")).toBe(list.top + 36);
  });

  it("stays at the end if the browser scrolls the list while the composer changes its height", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.toEnd(list);
    list.offset = 1_400;
    list.viewport = 300;
    anchor.scrolled(list);
    expect(list.offset).toBe(1_700);
  });

  it("stays slightly above the end until a message arrives", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    list.offset = 1_460;
    anchor.scrolled(list);
    list.viewport = 300;
    anchor.restore(list);
    expect(list.offset).toBe(1_660);
    list.heights.push(["more", 100]);
    anchor.restore(list);
    expect(list.offset).toBe(1_800);
  });

  it("anchors to the first row that starts in the viewport", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    list.offset = 450;
    anchor.scrolled(list);
    const before = list.seen("r5");

    // Older rows, a taller row above, a bar above the list, and a keyboard below it.
    list.heights.unshift(...many(10, 100));
    list.heights[12] = ["r2", 700];
    list.top += 40;
    list.viewport -= 240;
    anchor.restore(list);
    expect(list.seen("r5")).toBe(before);
  });

  it("does not mistake a moving edge for user scrolling", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.toEnd(list);
    const bar = (height: number) => {
      list.top += height;
      list.viewport -= height;
      // The scroll event of the last correction fires before the bar's resize is reported.
      anchor.scrolled(list);
      anchor.restore(list);
    };
    bar(40);
    expect(list.offset).toBe(list.total - list.viewport);
    list.offset = 450;
    anchor.scrolled(list);
    const before = list.seen("r5");
    bar(-40);
    bar(40);
    expect(list.seen("r5")).toBe(before);
  });

  it("does not anchor to the first row, which changes when older rows load", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.scrolled(list);
    list.heights[0] = ["r0", 60];
    list.heights.unshift(...many(10, 100));
    anchor.restore(list);
    expect(list.seen("r1")).toBe(160);
  });

  it("does not follow the end while newer messages are not loaded", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    list.isWhole = false;
    list.offset = 1_500;
    anchor.scrolled(list);
    list.heights.push(...many(20, 100));
    anchor.restore(list);
    expect(list.offset).toBe(1_500);
  });
});

describe("the unread divider", () => {
  it("is scrolled into position unless everything below it fits", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList([...many(20), [UNREAD_KEY, 40], ...many(20, 100)]);
    anchor.toUnread(list);
    expect(list.seen(UNREAD_KEY)).toBe(60 + 150);
    list.heights.splice(22);
    anchor.toUnread(list);
    expect(list.offset).toBe(list.total - list.viewport);
    anchor.arrived(list);
    expect(anchor.atEnd).toBe(true);
  });

  it("stays in the viewport while the page is in the background", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList(many(20));
    anchor.toEnd(list);
    list.attended = false;
    list.heights.push([UNREAD_KEY, 40], ...many(2, 100));
    anchor.restore(list);
    expect(list.offset).toBe(list.total - list.viewport);
    list.heights.push(...many(30, 200));
    anchor.restore(list);
    expect(list.seen(UNREAD_KEY)).toBe(60 + 150);
  });

  it("is not scrolled back to when it is far above", () => {
    const anchor = new ScrollAnchor();
    const list = new FakeList([[UNREAD_KEY, 40], ...many(20)]);
    anchor.toEnd(list);
    list.attended = false;
    list.heights.push(...many(1, 100));
    anchor.restore(list);
    expect(list.offset).toBe(list.total - list.viewport);
  });
});
