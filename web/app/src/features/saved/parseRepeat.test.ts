import { expect, test } from "vitest";
import { parseRepeat } from "./parseRepeat";

const weekly = (days: number[], intervalWeeks = 1) => ({ kind: "weekly", days, intervalWeeks });
const monthly = (dayOfMonth: number) => ({ kind: "monthly_date", dayOfMonth });
const nth = (weekOfMonth: number, day: number) => ({
  kind: "monthly_weekday",
  weekOfMonth,
  days: [day],
});
const WORKING = { kind: "working_days" };
const LAST = { kind: "last_working_day" };
const DAILY = { kind: "weekly", days: [1, 2, 3, 4, 5, 6, 7], onDayOff: "send" };

test.each([
  ["every weekday at 9:30am Stand-up!", WORKING, "09:30", "Stand-up!"],
  ["daily stand-up every weekday at 9:30am", WORKING, "09:30", "daily stand-up"],
  ["at 5pm every business day to log hours", WORKING, "17:00", "log hours"],
  ["to water the plants every Monday", weekly([1]), "09:00", "water the plants"],
  ["every Mon, Wed and Friday at noon lunch", weekly([1, 3, 5]), "12:00", "lunch"],
  ["every other Tuesday at 3 to start the retro", weekly([2], 2), "15:00", "start the retro"],
  ["every 3 weeks on Sunday plan", weekly([7], 3), "09:00", "plan"],
  ["every evening to stretch", DAILY, "18:00", "stretch"],
  ["on the 25th of every month to pay", monthly(25), "09:00", "pay"],
  ["at the end of every month at 16:00 to close", monthly(31), "16:00", "close"],
  ["every month on the last working day to file", LAST, "09:00", "file"],
  ["every second Tuesday of the month to patch", nth(2, 2), "09:00", "patch"],
  ["demo on the last Friday of each month", nth(-1, 5), "09:00", "demo"],
  ["毎週月曜9時に週次ミーティング", weekly([1]), "09:00", "週次ミーティング"],
  ["毎週月曜日 １０時半 定例", weekly([1]), "10:30", "定例"],
  ["毎週月・水・金の午後3時に掃除", weekly([1, 3, 5]), "15:00", "掃除"],
  ["毎週火曜と日曜に水やり", weekly([2, 7]), "09:00", "水やり"],
  ["毎週金曜日報を提出", weekly([5]), "09:00", "日報を提出"],
  ["隔週木曜14時 振り返り", weekly([4], 2), "14:00", "振り返り"],
  ["平日毎朝9時半に朝会", WORKING, "09:30", "朝会"],
  ["毎朝体操", DAILY, "09:00", "体操"],
  ["毎月末に経費精算", monthly(31), "09:00", "経費精算"],
  ["毎月25日 給与振込", monthly(25), "09:00", "給与振込"],
  ["勤怠の締め 毎月最終営業日の16時", LAST, "16:00", "勤怠の締め"],
  ["毎月第2火曜に定例", nth(2, 2), "09:00", "定例"],
  ["毎月最終日曜に清掃", nth(-1, 7), "09:00", "清掃"],
])("reads %s", (input, days, time, text) => {
  expect(parseRepeat(input)).toEqual({ text, rule: { ...days, time } });
});

test.each([
  "every weekday except Friday at 9 stand-up",
  "every weekday at 9 except holidays stand-up",
  "every Monday until March to report",
  "every Monday starting February 1 to report",
  "every Monday for 3 weeks to report",
  "every Monday to Friday stand-up",
  "every Monday at 9 and 15:00 to check",
  "every Monday at 9am PST to call",
  "every weekday on Thursday to call",
  "every second Monday to plan",
  "every 2 months on the 1st to pay",
  "every year on May 1 to renew",
  "every hour to drink",
  "every Monday and every Friday to call",
  "tomorrow to check every Monday",
  "on the 1st and 15th of every month to pay",
  "毎週月曜から金曜 朝会",
  "毎週月曜 祝日以外 朝会",
  "金曜以外 毎日9時",
  "毎月10日と25日に支払い",
  "毎月第2・第4火曜に定例",
  "毎月末の3営業日前に締め",
  "毎月第5月曜に定例",
  "毎年4月1日に更新",
  "隔月1日に点検",
])("keeps the whole text of %s", (input) => {
  expect(parseRepeat(input)).toEqual({ text: input, rule: undefined });
});

test.each(["call Ben", "to send the daily report", "平日料金を確認 明日"])(
  "%s does not repeat",
  (input) => {
    expect(parseRepeat(input)).toBeUndefined();
  },
);
