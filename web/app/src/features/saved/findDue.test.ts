import { expect, test } from "vitest";
import { findDue } from "./findDue";

/** A Wednesday afternoon. */
const WRITTEN = new Date(2027, 0, 13, 15, 0);

test.each([
  ["@ken please send the report by Friday", "2027-01-15"],
  ["Send it today, please", "2027-01-13"],
  ["Prepare the agenda tomorrow.", "2027-01-14"],
  ["The party is on Jan 29. Book a room by January 20th!", "2027-01-20"],
  ["Deadline: 2027-02-01", "2027-02-01"],
  ["Due 3 March", "2027-03-03"],
  ["Finish this in 3 days", "2027-01-16"],
  ["@ken 資料を金曜までにお願いします", "2027-01-15"],
  ["明日の会議の資料を今日中に送ってください", "2027-01-13"],
  ["請求書を１月３１日までに", "2027-01-31"],
  ["1/20(水)までに回答", "2027-01-20"],
  ["来週月曜までに提出", "2027-01-18"],
])("%s is due on a day", (text, dueDate) => {
  expect(findDue(text, WRITTEN)).toEqual({ dueDate });
});

test.each([
  ["Call the bank by tomorrow at 5pm please", new Date(2027, 0, 14, 17)],
  ["明日17時までに提出してください", new Date(2027, 0, 14, 17)],
])("%s is due at a time", (text, at) => {
  expect(findDue(text, WRITTEN)).toEqual({ dueAt: at.toISOString() });
});

test.each([
  "Good morning, look at 3 files",
  "Monday or Friday?",
  "The numbers from last Friday",
  "@friday please check 1/2 of it",
  "See https://example.com/2027-02-01",
  "先週金曜の議事録",
  "再来週にお願いします",
  "毎週月曜に確認",
])("%s has no due date", (text) => {
  expect(findDue(text, WRITTEN)).toBeUndefined();
});
