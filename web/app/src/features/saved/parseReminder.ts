/** The parts of a time that the user has written. */
interface When {
  readonly inMinutes?: number;
  readonly inDays?: number;
  /** 0 is Sunday. */
  readonly weekday?: number;
  readonly isNextWeek?: boolean;
  readonly date?: readonly [year: number | undefined, month: number, day: number];
  readonly clock?: readonly [hour: number, minute: number];
  readonly period?: Period;
}

type Period = keyof typeof DEFAULT_HOURS;
type Phrase = readonly [pattern: string, read: (groups: readonly string[]) => When];

const DEFAULT_HOURS = { am: 9, noon: 12, pm: 15, evening: 18, night: 20 };
/** Without "am" or "pm", an earlier hour is in the afternoon. */
const FIRST_MORNING_HOUR = 7;

const WEEKDAYS = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];
const MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const MONTH =
  "(jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)";
const DAY = "(\\d{1,2})(?:st|nd|rd|th)?(?:,? (20\\d\\d))?";
const PERIODS: Readonly<Record<string, Period>> = {
  morning: "am",
  afternoon: "pm",
  evening: "evening",
  朝: "am",
  午前: "am",
  午前中: "am",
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
const date = (year = "", month = 0, day = "") => ({
  date: [year ? Number(year) : undefined, month, Number(day)] as const,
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
    "(?:on |next |this )?(sun|mon|tues|wednes|thurs|fri|satur)day",
    ([name = ""]) => ({ weekday: WEEKDAYS.indexOf(name.slice(0, 3)) }),
  ],
  ["(?:on )?(\\d{4})-(\\d\\d)-(\\d\\d)", ([year, month, day]) => date(year, Number(month), day)],
  [`(?:on )?${MONTH} ${DAY}`, ([month, day, year]) => date(year, monthOf(month), day)],
  [
    `(?:on )?(\\d{1,2})(?:st|nd|rd|th)? ${MONTH}(?: (20\\d\\d))?`,
    ([day, month, year]) => date(year, monthOf(month), day),
  ],
  [
    "(?:at )?(\\d{1,2})(?::(\\d\\d))? ?([ap]m)",
    ([hour, minute, period]) => ({ ...clock(hour, minute), period: period as Period }),
  ],
  ["(?:at )?(0\\d):(\\d\\d)", ([hour, minute]) => ({ ...clock(hour, minute), period: "am" })],
  ["(?:at )?(\\d{1,2}):(\\d\\d)", ([hour, minute]) => clock(hour, minute)],
  ["at (\\d{1,2})", ([hour]) => clock(hour)],
  ["(?:at )?noon", () => ({ period: "noon" })],
  [
    "(?:this |in the )?(morning|afternoon|evening)",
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
    "(?:今週の?|次の)?([日月火水木金土])曜日?",
    ([name = ""]) => ({ weekday: "日月火水木金土".indexOf(name) }),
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
  ["(\\d{1,2})時(?!間)(半|\\d{1,2}分)?", ([hour, rest = ""]) => clock(hour, `${minutesOf(rest)}`)],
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
  /** Undefined unless the input names exactly one future time. */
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

  const names = parts.flatMap(Object.keys);
  const isUnsupported = new Set(names).size < names.length || /^[@#＠＃]|\bevery\b|毎/i.test(whole);
  const at =
    parts.length > 0 && !isUnsupported ? resolve(Object.assign({}, ...parts), now) : undefined;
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
  if (written > 23 || minute > 59) {
    return undefined;
  }
  if (date) {
    const [year, month, day] = date;
    const inYear = (value: number) => new Date(value, month - 1, day, hour, minute);
    const hasPassed = year === undefined && inYear(now.getFullYear()) <= now;
    const at = inYear(year ?? now.getFullYear() + Number(hasPassed));
    return at.getMonth() === month - 1 ? at : undefined;
  }
  const on = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, hour, minute);
  const days = daysAhead(when, now);
  return days === undefined ? on(on(0) > now ? 0 : 1) : on(days);
}

function hourOf(hour: number, period: Period | undefined): number {
  if (period === "am") {
    return hour % 12;
  }
  const isAfternoon =
    period && period !== "noon" ? hour < 12 : hour > 0 && hour < FIRST_MORNING_HOUR;
  return isAfternoon ? hour + 12 : hour;
}

/** Weeks start on Monday. A weekday without a week is its next occurrence after today. */
function daysAhead({ inDays, weekday, isNextWeek }: When, now: Date): number | undefined {
  const sinceMonday = (day: number) => (day + 6) % 7;
  if (isNextWeek) {
    return 7 - sinceMonday(now.getDay()) + sinceMonday(weekday ?? 1);
  }
  return weekday === undefined ? inDays : (weekday - now.getDay() + 7) % 7 || 7;
}
