import { expect, test } from "vitest";
import { parseReminder } from "./parseReminder";

/** A Wednesday. */
const NOW = new Date("2027-01-13T10:00");

test.each([
  ["me tomorrow to call Ben", "2027-01-14T09:00", "call Ben"],
  ["me to call Ben tomorrow at 3pm", "2027-01-14T15:00", "call Ben"],
  ["me tomorrow", "2027-01-14T09:00", ""],
  ["me tomorrow to book Friday", "2027-01-14T09:00", "book Friday"],
  ["in 20 minutes tea", "2027-01-13T10:20", "tea"],
  ["me in an hour that the oven is on", "2027-01-13T11:00", "the oven is on"],
  ["me in 2 weeks about the invoice", "2027-01-27T09:00", "the invoice"],
  ["me at 3 to leave", "2027-01-13T15:00", "leave"],
  ["me at 06:30 to run", "2027-01-14T06:30", "run"],
  ["me at 12am to sleep", "2027-01-14T00:00", "sleep"],
  ["me on Wednesday at 14:30 to plan", "2027-01-20T14:30", "plan"],
  ["me Friday afternoon to report", "2027-01-15T15:00", "report"],
  ["me next week to ask", "2027-01-18T09:00", "ask"],
  ["me tonight to pack", "2027-01-13T20:00", "pack"],
  ["me to renew on March 14th", "2027-03-14T09:00", "renew"],
  ["me on 2 January to celebrate", "2028-01-02T09:00", "celebrate"],
  ["me on 2027-02-01 at noon to pay", "2027-02-01T12:00", "pay"],
  ["明日ベンに電話する", "2027-01-14T09:00", "ベンに電話する"],
  ["明日の午後３時半に　Ｂｅｎに電話", "2027-01-14T15:30", "Ｂｅｎに電話"],
  ["明日15:30に会議", "2027-01-14T15:30", "会議"],
  ["明日 朝会の準備", "2027-01-14T09:00", "朝会の準備"],
  ["30分後にお茶", "2027-01-13T10:30", "お茶"],
  ["1時間半後に出発", "2027-01-13T11:30", "出発"],
  ["来週の金曜日に報告", "2027-01-22T09:00", "報告"],
  ["3月14日10時に更新", "2027-03-14T10:00", "更新"],
  ["ベンに電話 明日 10時", "2027-01-14T10:00", "ベンに電話"],
])("%s is at %s", (input, at, text) => {
  expect(parseReminder(input, NOW)).toEqual({ at: new Date(at), text });
});

test.each([
  "call Ben",
  "today at 8am stand-up",
  "at 25:00 sleep",
  "on February 30 pay",
  "water the plants every Monday",
  "毎朝9時に体操",
  "@ben tomorrow to call",
  "tomorrow's agenda",
  "in 1.5 hours leave",
  "morgen Ben anrufen",
])("%s has no usable time and keeps its text", (text) => {
  expect(parseReminder(`me ${text}`, NOW)).toEqual({ at: undefined, text });
});
