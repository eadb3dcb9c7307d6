import { expect, test } from "vitest";
import { message, SELF } from "../../../../test/values";
import { ReadProgress, type Viewport } from "./readProgress";

const messages = Array.from({ length: 50 }, (_, index) => message(index + 1));

/** Returns the progress after each of a sequence of viewports of ten messages. 11 to 50 are unread. */
function show(...steps: readonly Partial<Viewport>[]) {
  const progress = new ReadProgress();
  return steps.map(({ oldest = 30, ...step }) =>
    progress.update({
      view: { messages, hasBefore: false },
      marker: { readSeq: 10, unread: 40 },
      selfId: SELF,
      oldest,
      newest: oldest + 9,
      jump: 0,
      attended: true,
      ...step,
    }),
  );
}

const markers = (...steps: Partial<Viewport>[]) => show(...steps).map(({ readSeq }) => readSeq);

test("moves the marker only over a contiguous range of seen messages", () => {
  expect(markers({}, { oldest: 12 }, { oldest: 11 }, {}, { oldest: 20 })).toEqual([
    10, 10, 21, 21, 39,
  ]);
});

test("reports skipped messages after fast scrolling, and ends the reading at a jump", () => {
  expect(show({ oldest: 5 }, {}, { jump: 1 })).toEqual([
    { readSeq: 14, skipsUnread: false, isReading: true },
    { readSeq: 14, skipsUnread: true, isReading: true },
    { readSeq: 14, skipsUnread: true, isReading: false },
  ]);
});

test("ignores what was on screen during an absence, or before the marker moved back", () => {
  expect(markers({ oldest: 5, attended: false }, { oldest: 15 })).toEqual([10, 10]);
  expect(markers({ oldest: 11 }, { marker: { readSeq: 20, unread: 30 } }, {})).toEqual([
    20, 20, 10,
  ]);
});

test("holds the marker if the first unread message is not loaded", () => {
  const view = { messages: messages.slice(29), hasBefore: true };
  expect(markers({ view })).toEqual([10]);
  expect(markers({ view, marker: { readSeq: 10, unread: 21 } })).toEqual([39]);
});

test("holds the marker while the unread count is outdated", () => {
  const marker = { readSeq: 10, unread: 0 };
  const view = { messages: messages.slice(29), hasBefore: true };
  expect(markers({ marker }, { marker, view })).toEqual([10, 10]);
});

test("does not wait for own, silent or deleted messages", () => {
  const above = [
    message(11, { userId: SELF }),
    message(12, { quiet: true }),
    message(13, { messageType: "deleted" }),
  ];
  expect(markers({ view: { messages: [...above, message(30)], hasBefore: false } })).toEqual([30]);
});
