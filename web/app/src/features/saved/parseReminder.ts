import { leavesTimeInText } from "./timeLeftovers";

/** The parts of a time that the user has written. */
interface When {
  readonly inMinutes?: number;
  readonly inDays?: number;
  /** 0 is Sunday. */
  readonly weekday?: number;
  readonly isNextWeek?: boolean;
  /** The word before a weekday. */
  readonly which?: "this" | "next";
  readonly date?: readonly [year: number | undefined, month: number, day: number];
  readonly clock?: readonly [hour: number, minute: number];
  readonly period?: Period;
}

type Period = keyof typeof DEFAULT_HOURS;
type Phrase = readonly [pattern: string, read: (groups: readonly string[]) => When];

const DEFAULT_HOURS = { am: 9, morning: 9, noon: 12, pm: 15, evening: 18, night: 20 };
/** Without "am" or "pm", an earlier hour is in the afternoon. */
const FIRST_MORNING_HOUR = 7;

const WEEKDAYS = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];
const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const MONTH =
  "(jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)";
const DAY = "(\\d{1,2})(?:st|nd|rd|th)?(?:,? (20\\d\\d))?";
const PERIODS: Readonly<Record<string, Period>> = {
  morning: "morning",
  afternoon: "pm",
  evening: "evening",
  night: "night",
  朝: "morning",
  午前: "morning",
  午前中: "morning",
  昼: "noon",
  正午: "noon",
  午後: "pm",
  夕方: "evening",
  夜: "night",
};

/** Converts an amount of a unit, which is given by its first letter or in Japanese. */
function after(amount: number, unit = ""): When {
  return /^[m分h時]/.test(unit)
    ? { inMinutes: amount * (/^[m分]/.test(unit) ? 1 : 60) }
    : { inDays: amount * (/^[w週]/.test(unit) ? 7 : 1) };
}

const clock = (hour = "", minute = "") => ({ clock: [Number(hour), Number(minute)] as const });
const digitalClock = ([hour = "", minute]: readonly string[]): When => ({
  ...clock(hour, minute),
  ...(/^0\d/.test(hour) && { period: "am" }),
});
const date = (year = "", month = 0, day = "") => ({
  date: [year ? Number(year) : undefined, month, Number(day)] as const,
});
const weekday = (index: number, which = ""): When => ({
  weekday: index,
  ...(which && { which: /this|今/.test(which) ? "this" : "next" }),
});
const monthOf = (name = "") => MONTHS.indexOf(name.slice(0, 3)) + 1;

const ENGLISH: readonly Phrase[] = [
  ["in half an hour", () => ({ inMinutes: 30 })],
  [
    "in (\\d+|an? |one ) ?(m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)",
    ([amount = "", unit]) => after(/\d/.test(amount) ? Number(amount) : 1, unit),
  ],
  ["(?:the )?day after tomorrow", () => ({ inDays: 2 })],
  ["tomorrow", () => ({ inDays: 1 })],
  ["today", () => ({ inDays: 0 })],
  ["tonight", () => ({ inDays: 0, period: "night" })],
  ["next week", () => ({ isNextWeek: true })],
  [
    "(?:on )?(next |this )?(sun|mon|tues|wednes|thurs|fri|satur)day",
    ([which, name = ""]) => weekday(WEEKDAYS.indexOf(name.slice(0, 3)), which),
  ],
  ["(?:on )?(\\d{4})-(\\d\\d)-(\\d\\d)", ([year, month, day]) => date(year, Number(month), day)],
  [`(?:on )?${MONTH} ${DAY}`, ([month, day, year]) => date(year, monthOf(month), day)],
  [
    `(?:on )?(\\d{1,2})(?:st|nd|rd|th)? ${MONTH}(?: (20\\d\\d))?`,
    ([day, month, year]) => date(year, monthOf(month), day),
  ],
  [
    "(?:at )?(\\d{1,2})(?:[:.](\\d\\d))? ?([ap])(?:m|\\.m\\.)",
    ([hour, minute, half]) => ({ ...clock(hour, minute), period: half === "a" ? "am" : "pm" }),
  ],
  ["at (\\d{1,2})[:.](\\d\\d)", digitalClock],
  ["(\\d{1,2}):(\\d\\d)", digitalClock],
  ["at (\\d{1,2})(?: o['’]clock)?", ([hour]) => clock(hour)],
  ["(?:at )?noon", () => ({ period: "noon" })],
  [
    "(?:this |in the )?(morning|afternoon|evening|night)",
    ([name = ""]) => ({ period: PERIODS[name] ?? "am" }),
  ],
];

const JAPANESE: readonly Phrase[] = [
  [
    "(\\d+)時間(半|\\d+分)後",
    ([hours, rest = ""]) => after(Number(hours) * 60 + minutesOf(rest), "分"),
  ],
  ["(\\d+)(分|時間|日|週間)後", ([amount, unit]) => after(Number(amount), unit)],
  ["(?:明後日|あさって)", () => ({ inDays: 2 })],
  ["(?:明日|あした)", () => ({ inDays: 1 })],
  ["(?:今日|本日)", () => ({ inDays: 0 })],
  ["今[夜晩]", () => ({ inDays: 0, period: "night" })],
  ["来週", () => ({ isNextWeek: true })],
  [
    "(?:(今週)の?|次の)?([日月火水木金土])曜日?",
    ([which, name = ""]) => weekday("日月火水木金土".indexOf(name), which),
  ],
  [
    "(?:(\\d{4})年)?(\\d{1,2})月(\\d{1,2})日",
    ([year, month, day]) => date(year, Number(month), day),
  ],
  ["(\\d{1,2})/(\\d{1,2})(?=[のに])", ([month, day]) => date("", Number(month), day)],
  // 朝会 and 昼食 are not times.
  [
    "(午前中?|午後|正午|夕方|[朝昼夜](?!\\p{sc=Han}))",
    ([name = ""]) => ({ period: PERIODS[name] ?? "am" }),
  ],
  [
    "(\\d{1,2})時(?!間)(半|\\d{1,2}分)?(?:から|頃|ごろ)?",
    ([hour, rest = ""]) => clock(hour, `${minutesOf(rest)}`),
  ],
];

function minutesOf(text: string): number {
  return text === "半" ? 30 : Number.parseInt(text || "0", 10);
}

const WORD_END = "(?![\\p{sc=Latn}\\d:'’/-]|\\.\\d)";
const PARTICLE = "(?:までに|[のには])?";
const PHRASES = [...JAPANESE, ...ENGLISH].map(([pattern, read]) => ({
  leading: new RegExp(
    `^${pattern}${/[^ -~]/.test(pattern) ? "" : WORD_END}${PARTICLE}[\\s,、]*`,
    "iu",
  ),
  trailing: new RegExp(`[\\s,、]+${pattern}${PARTICLE}[.。]?$`, "iu"),
  read,
}));

export interface Reminder {
  readonly text: string;
  /** Undefined unless the input names exactly one future time, and all of it was understood. */
  readonly at: Date | undefined;
}

/**
 * Parses the argument of `/remind`, in English or Japanese. The time is at its start or its end, in
 * the device's time zone. If the time is unusable, the text keeps it.
 */
export function parseReminder(input: string, now: Date): Reminder {
  const whole = input.replace(/^(?:me(?:\s+|$)|(?:私|自分)に[\s、]*)/i, "").trim();
  // The patterns see ASCII digits at the same positions.
  const ascii = whole.replace(/[０-９：]/g, (char) => char.normalize("NFKC"));
  const range = { start: 0, end: whole.length };
  const parts: When[] = [];
  const take = (side: "leading" | "trailing") =>
    PHRASES.some(({ [side]: pattern, read }) => {
      const match = pattern.exec(ascii.slice(range.start, range.end));
      if (match) {
        const [phrase, ...groups] = match;
        parts.push(read(groups.map((group = "") => group.toLowerCase())));
        range[side === "leading" ? "start" : "end"] +=
          side === "leading" ? phrase.length : -phrase.length;
      }
      return match;
    });
  while (take("leading")) {}
  // After a time at the start, one at the end belongs to the text, as in "tomorrow to book Friday".
  while (range.start === 0 && take("trailing")) {}

  const when: When = Object.assign({}, ...parts);
  const names = parts.flatMap(Object.keys);
  const isUnsupported = new Set(names).size < names.length || /^[@#＠＃]|\bevery\b|毎/i.test(whole);
  const { inMinutes, clock, period, ...day } = when;
  const isUnderstood =
    parts.length > 0 &&
    !isUnsupported &&
    !leavesTimeInText({
      time: ascii.slice(0, range.start) + ascii.slice(range.end),
      text: ascii.slice(range.start, range.end),
      isTimeFirst: range.start > 0,
      hasDay: inMinutes !== undefined || Object.keys(day).length > 0,
      hasClock: inMinutes !== undefined || clock !== undefined,
    });
  const at = isUnderstood ? resolve(when, now) : undefined;
  const text = at ? whole.slice(range.start, range.end) : whole;
  return { text: text.replace(/^(?:to|that|about)\s+/i, "").trim(), at };
}

function resolve(when: When, now: Date): Date | undefined {
  const at = when.inMinutes === undefined ? onCalendar(when, now) : elapsed(when, now);
  return at && at > now ? at : undefined;
}

function elapsed({ inMinutes = 0, ...rest }: When, now: Date): Date | undefined {
  return Object.keys(rest).length > 0 ? undefined : new Date(now.getTime() + inMinutes * 60_000);
}

function onCalendar(when: When, now: Date): Date | undefined {
  const { clock, period, date } = when;
  const [written, minute] = clock ?? [DEFAULT_HOURS[period ?? "am"], 0];
  const hour = clock ? hourOf(written, period) : written;
  if (hour === undefined || written > 23 || minute > 59) {
    return undefined;
  }
  const on = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, hour, minute);
  const named = daysAhead(when, now, date && daysUntil(date, now, on(0) > now));
  // For "tonight at 1" shortly after midnight, the night may be the current one.
  if (hour >= 24 && now.getHours() < FIRST_MORNING_HOUR && !named) {
    return undefined;
  }
  const at = on(named ?? (on(0) > now ? 0 : 1));
  // Fails for NaN, and for an hour that daylight saving time skips.
  return at.getHours() === hour % 24 ? at : undefined;
}

/** Returns 24 or more for the hours after midnight, and undefined if the period contradicts the hour. */
function hourOf(hour: number, period: Period | undefined): number | undefined {
  switch (period) {
    case "am":
      return hour > 12 ? undefined : hour % 12;
    case "morning":
      return hour < 12 ? hour : undefined; // 午前12時 can mean noon or midnight.
    case "pm":
      return hour < 12 ? hour + 12 : hour;
    case "evening":
    case "night": {
      const isAfterMidnight = hour <= 12 && hour % 12 < (period === "night" ? 5 : 3);
      return isAfterMidnight ? 24 + (hour % 12) : hour < 12 ? hour + 12 : hour;
    }
    default:
      return hour > 0 && hour < FIRST_MORNING_HOUR ? hour + 12 : hour;
  }
}

/** Returns the days until a date, or NaN if it does not exist. */
function daysUntil([year, month, day]: Required<When>["date"], now: Date, allowsToday: boolean) {
  const today = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate());
  const daysIn = (value: number) => {
    const target = new Date(Date.UTC(value, month - 1, day));
    return target.getUTCMonth() === month - 1 ? (+target - today) / 86_400_000 : Number.NaN;
  };
  const days = daysIn(year ?? now.getFullYear());
  return year || days >= (allowsToday ? 0 : 1) ? days : daysIn(now.getFullYear() + 1);
}

/**
 * Returns undefined if no day is named, and NaN if the parts name different days. Weeks start on
 * Monday. A weekday without a week is its next occurrence after today.
 */
function daysAhead(when: When, now: Date, untilDate: number | undefined): number | undefined {
  const { inDays, weekday, isNextWeek, which } = when;
  const sinceMonday = (day: number) => (day + 6) % 7;
  const inThisWeek = sinceMonday(weekday ?? 1) - sinceMonday(now.getDay());
  const named = [inDays, untilDate, isNextWeek ? inThisWeek + 7 : undefined];
  const [days, ...others] = named.filter((value) => value !== undefined);
  if (days !== undefined) {
    const isOnWeekday = weekday === undefined || (days - inThisWeek) % 7 === 0;
    return isOnWeekday && others.every((other) => other === days) ? days : Number.NaN;
  }
  // On a Wednesday, users disagree about the week of "next Friday" and of "this Monday".
  if (which === "next" ? inThisWeek > 0 : which === "this" && inThisWeek < 0) {
    return Number.NaN;
  }
  if (weekday === undefined) {
    return undefined;
  }
  return inThisWeek > 0 || which === "this" ? inThisWeek : inThisWeek + 7;
}
