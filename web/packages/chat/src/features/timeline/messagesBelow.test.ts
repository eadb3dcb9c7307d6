import { expect, test } from "vitest";
import { message, SELF } from "../../../test/values";
import { countMessagesBelow } from "./messagesBelow";

// The gaps in the sequence are thread replies.
const messages = [
  message(1),
  message(4),
  message(5, { userId: SELF }),
  message(6, { messageType: "deleted" }),
  message(9),
];

test("counts neither thread replies, nor deleted messages, nor the user's own", () => {
  const below = countMessagesBelow(
    { messages, hasAfter: false },
    { readSeq: 9, unread: 0 },
    SELF,
    1,
  );
  expect(below).toEqual({ count: 2, isExact: true });
});

test("adds the unread messages that are not loaded", () => {
  const view = { messages, hasAfter: true };
  expect(countMessagesBelow(view, { readSeq: 4, unread: 30 }, SELF, 1)).toEqual({
    count: 31,
    isExact: true,
  });
  expect(countMessagesBelow(view, { readSeq: 80, unread: 3 }, SELF, 1)).toEqual({
    count: 5,
    isExact: false,
  });
});
