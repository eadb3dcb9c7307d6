import type { RepeatRule } from "@kodama/client";
import { parseReminder } from "./parseReminder";

type Days = Omit<RepeatRule, "time" | "timeZone">;
/** `period` is a time of day that the phrase includes. */
type Phrase = readonly [
  pattern: string,
  read: (groups: readonly string[]) => Days,
  period?: string,
];

const NAMES = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const KANJI = "月火水木金土日";
const WEEKS = ["first|1st|1|一", "second|2nd|2|二", "third|3rd|3|三", "fourth|4th|4|四"];

const weekdays = (text = "") =>
  [
    ...text.matchAll(/mon|tue|wed|thu|fri|sat|sun|(?<!曜)[月火水木金土日]|(?<=曜)[月火水木金土]/g),
  ].map(([name]) => NAMES.indexOf(name) + KANJI.indexOf(name) + 2);
const weekly = (days: string | undefined, intervalWeeks = 1): Days => ({
  kind: "weekly",
  days: [...new Set(weekdays(days))].sort(),
  intervalWeeks,
});
const monthly = (dayOfMonth: number): Days => ({ kind: "monthly_date", dayOfMonth });
const nthWeekday = ([week = "", day]: readonly string[]): Days => ({
  kind: "monthly_weekday",
  weekOfMonth: WEEKS.findIndex((names) => names.split("|").includes(week)) + 1 || -1,
  days: weekdays(day),
});
const working = (): Days => ({ kind: "working_days" });
const lastWorking = (): Days => ({ kind: "last_working_day" });
const daily = (): Days => ({ kind: "weekly", days: [1, 2, 3, 4, 5, 6, 7], onDayOff: "send" });

const DAY =
  "(?:(?:mon|tues|wednes|thurs|fri|satur|sun)days?|mon|tues?|wed|thu(?:rs)?|fri|sat|sun)\\b";
const DAYS = `(${DAY}(?:(?:,? and |,? & |, ?|/| )${DAY})*)`;
const WORKDAY = "(?:week ?day|work ?day|working day|business day)";

/** The three ways to say "every month", around a day of the month. */
const eachMonth = (day: string, read: Phrase[1]): Phrase[] => [
  [`(?:every month|monthly) (?:on|at) the ${day}`, read],
  [`(?:(?:on|at) )?(?:the )?${day} of (?:every|each) month`, read],
  [`every ${day} of the month`, read],
];

const ENGLISH: readonly Phrase[] = [
  [`(?:every|each) ${WORKDAY}|on ${WORKDAY}s`, working],
  ["every day|each day|daily|every(?= (?:morning|afternoon|evening|night))", daily],
  [`(?:every week on|weekly on|every|each) ${DAYS}`, ([days]) => weekly(days)],
  [`every (?:other|(?:other week|two weeks) on) ${DAYS}`, ([days]) => weekly(days, 2)],
  [`every ([1-9]|[1-4]\\d) weeks on ${DAYS}`, ([weeks, days]) => weekly(days, Number(weeks))],
  ...eachMonth("([1-9]|[12]\\d|3[01])(?:st|nd|rd|th)", ([day]) => monthly(Number(day))),
  ...eachMonth("(?:last day|end)", () => monthly(31)),
  ...eachMonth(`last ${WORKDAY}`, lastWorking),
  ...eachMonth(`(first|second|third|fourth|1st|2nd|3rd|4th|last) (${DAY})`, nthWeekday),
];

// In 月曜日報, the second 日 belongs to the text.
const YOUBI = "曜(?:日(?!報))?";
const SOME_DAYS = `[${KANJI}](?:[・、,]?[${KANJI}])*`;
const JAPANESE_DAYS = `の?\\s?(${SOME_DAYS}${YOUBI}(?:[・、,と]?${SOME_DAYS}${YOUBI})*|${SOME_DAYS}(?!\\p{sc=Han}))`;

const JAPANESE: readonly Phrase[] = [
  ["毎営業日|毎平日|平日の?毎日|平日(?=[朝昼夕夜午]|\\P{sc=Han}|$)", working],
  ["平日の?毎朝", working, "朝、"],
  ["毎日", daily],
  ["毎朝", daily, "朝、"],
  ["毎[晩夜]", daily, "夜、"],
  [`毎週${JAPANESE_DAYS}`, ([days]) => weekly(days)],
  [`隔週${JAPANESE_DAYS}`, ([days]) => weekly(days, 2)],
  ["毎月の?([1-9]|[12]\\d|3[01])日", ([day]) => monthly(Number(day))],
  ["毎月の?(?:月?末日?|最終日(?!曜))", () => monthly(31)],
  ["毎月(?:末の?|の)?最終営業日", lastWorking],
  [`(?:毎月の?第|毎月の?(?=最終))([1-4一二三四]|最終)([${KANJI}])${YOUBI}`, nthWeekday],
];

const PHRASES = [
  ...ENGLISH.map(([pattern, read]) => ({ pattern: `\\b(?:${pattern})\\b`, read, day: "tomorrow" })),
  ...JAPANESE.map(([pattern, read, period = ""]) => ({ pattern, read, day: `明日${period}` })),
];

/** Words after a rule that restrict it. */
const RESTRICTS =
  /^(?:except|excl|but|not|unless|only|start|begin|through|during|for|if|when|other than|skip)(?:ing|uding|ning)?\b|^\S{0,8}(?:以外|除[きくい外]|のみ|だけ|おき|ごと|限)/i;
/** Words before a rule that change it, as in "not every Monday". */
const CHANGES = /\b(?:not|almost|except|but|twice|times)$|(?:以外|除[きくい]て?|ほぼ)$/i;

/** A Wednesday and a Thursday without a clock change. No date or weekday is the day after both. */
const PROBES = [new Date(2027, 0, 13), new Date(2027, 0, 14)];

export interface RepeatingReminder {
  readonly text: string;
  /** Undefined unless the whole rule was understood. */
  readonly rule: Omit<RepeatRule, "timeZone"> | undefined;
}

/**
 * Parses an argument of `/remind` that repeats, in English or Japanese. Returns undefined for any
 * other. The rule is at its start or its end. If the rule is unusable, the text keeps it.
 */
export function parseRepeat(input: string): RepeatingReminder | undefined {
  // The patterns see ASCII digits at the same positions.
  const ascii = input.replace(/[０-９]/g, (char) => char.normalize("NFKC"));
  const [longest] = PHRASES.flatMap(({ pattern, read, day }) =>
    [...ascii.matchAll(new RegExp(pattern, "giu"))].map(({ 0: phrase, index, ...match }) => ({
      before: input.slice(0, index),
      after: input.slice(index + phrase.length),
      day,
      days: read([match[1], match[2]].map((group = "") => group.toLowerCase())),
      length: phrase.length,
    })),
  ).sort((a, b) => b.length - a.length);
  const rest = longest && readRest(longest.before, longest.day, longest.after);
  if (longest && rest) {
    return { text: rest.text, rule: { ...longest.days, time: rest.time } };
  }
  return /\bevery\b|毎|隔[週月]/i.test(input) ? { text: input, rule: undefined } : undefined;
}

/** Reads the time of day and the text with the parser of single reminders, by naming a single day. */
function readRest(before: string, day: string, after: string) {
  // That parser reads a Japanese time without spaces only at the start.
  const isJapaneseLast = day !== "tomorrow" && /\D\s$/.test(before) && /^\S*時\S{0,4}$/.test(after);
  const single = isJapaneseLast ? `${day}${after} ${before}` : before + day + after;
  const results = PROBES.map((now) => {
    const { text, at } = parseReminder(single, now);
    const isOnlyDay = at?.getDate() === now.getDate() + 1 && at.getMonth() === now.getMonth();
    const isOutsideRule = before.includes(text) || after.includes(text);
    return isOnlyDay && isOutsideRule ? { text, time: at.toTimeString().slice(0, 5) } : undefined;
  });
  const [first] = results;
  if (!first || results.includes(undefined)) {
    return undefined;
  }
  const isTextLast = after.includes(first.text);
  // After "to", as in "every Friday to start the backup", the words belong to the text.
  const isIntroduced = /\b(?:to|that|about)\s+$/i.test(
    after.slice(0, after.lastIndexOf(first.text)),
  );
  const isCut = isTextLast ? !isIntroduced && RESTRICTS.test(first.text) : CHANGES.test(first.text);
  return isCut ? undefined : first;
}
