import { expect, test } from "vitest";
import { entry, message, SELF } from "../../../test/values";
import { findAwaitingReply, isQuestion } from "./awaitingReply";

const self = { userId: SELF, username: "aiko" };
const channel = { roomType: "channel" } as const;
const direct = { roomType: "direct" } as const;

test.each([
  "Do you have ten minutes?",
  "冷たいお茶を6本お願いします。",
  "確認してください",
  "明日は来られますか。",
  "どれでしたっけ？",
  "Please have a look",
])("%s is a question or request", (text) => {
  expect(isQuestion(text)).toBe(true);
});

test.each(["ありがとう！", "https://example.com/a?b=c", "I was pleased", "静かな朝ですかね屋"])(
  "%s does not",
  (text) => {
    expect(isQuestion(text)).toBe(false);
  },
);

test("a mention awaits a reply until another message follows or the user reacts", () => {
  const named = message(2, {
    content: "@aiko the window is ready",
    mentions: [{ from: 0, to: 5, userId: SELF }],
  });
  const later = message(3, { content: "and the door" });
  const find = (...messages: Parameters<typeof findAwaitingReply>[0]) =>
    findAwaitingReply(messages, [], channel, self)?.seq;

  expect(find(message(1), named)).toBe(2);
  expect(find(message(1), named, later)).toBeUndefined();
  expect(find(message(1), later)).toBeUndefined();
  expect(find(named, message(4, { userId: SELF }))).toBeUndefined();
  const reactions = [{ reaction: "了解", count: 1, userIds: [SELF], mine: true }];
  expect(find({ ...named, reactions })).toBeUndefined();
  expect(find({ ...named, messageType: "deleted" })).toBeUndefined();
  expect(findAwaitingReply([named], [entry()], channel, self)).toBeUndefined();
});

test("a question awaits a reply in a direct room, or if it quotes the user's message", () => {
  const question = message(2, { content: "When?", quoteSeq: 1 });
  expect(findAwaitingReply([message(1), question], [], direct, self)).toBe(question);
  expect(findAwaitingReply([message(1), question], [], channel, self)).toBeUndefined();
  const own = message(1, { userId: SELF });
  expect(findAwaitingReply([own, question], [], channel, self)).toBe(question);
});
