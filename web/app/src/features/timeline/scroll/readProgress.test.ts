import { expect, test } from "vitest";
import { message, SELF } from "../../../../test/values";
import { ReadProgress, type Viewport } from "./readProgress";

const messages = Array.from({ length: 50 }, (_, index) => message(index + 1));

/** Returns the verdict for each of a sequence of viewports. Messages 11 to 50 are unread. */
function skips(...steps: readonly Partial<Viewport>[]): boolean[] {
  const progress = new ReadProgress();
  return steps.map((step) =>
    progress.skipsUnread({
      view: { messages, hasBefore: false },
      marker: { readSeq: 10, unread: 40 },
      selfId: SELF,
      oldest: 30,
      jump: 0,
      attended: true,
      ...step,
    }),
  );
}

test("reads after a jump only once the first unread message was on screen", () => {
  expect(skips({}, { oldest: 12 }, { oldest: 11 }, {})).toEqual([true, true, false, false]);
});

test("stops at another jump, after an absence and when the marker moves back", () => {
  expect(skips({ oldest: 5 }, { jump: 1 })).toEqual([false, true]);
  expect(skips({ oldest: 5, attended: false }, {})).toEqual([false, true]);
  expect(skips({ marker: { readSeq: 50, unread: 0 } }, {})).toEqual([false, true]);
});

test("holds the marker if the first unread message is not loaded", () => {
  const view = { messages: messages.slice(29), hasBefore: true };
  expect(skips({ oldest: 5 }, { view })).toEqual([false, true]);
  expect(skips({ view, marker: { readSeq: 10, unread: 21 } })).toEqual([false]);
});

test("does not wait for own, silent or deleted messages", () => {
  const above = [
    message(11, { userId: SELF }),
    message(12, { quiet: true }),
    message(13, { messageType: "deleted" }),
  ];
  expect(skips({ view: { messages: [...above, message(30)], hasBefore: false } })).toEqual([false]);
});
