/** The argument of `/remind`, split into the phrases that were read as a time and the rest. */
interface Split {
  readonly time: string;
  readonly text: string;
  readonly isTimeFirst: boolean;
  readonly hasDay: boolean;
  readonly hasClock: boolean;
}

const words = (pattern: string) => `(?<![\\p{sc=Latn}\\d])(?:${pattern})(?![\\p{sc=Latn}\\d'’])`;
const anyOf = (...patterns: string[]) => new RegExp(patterns.join("|"), "iu");

const NUMERAL = "[\\d一二三四五六七八九十]";

/** Languages that the parser cannot read. Their users write clock times just like English ones. */
const OTHER_LANGUAGES = [
  "ar",
  "de",
  "es",
  "fr",
  "it",
  "ko",
  "nl",
  "pl",
  "pt",
  "ru",
  "vi",
  "zh",
  "zh-Hant",
];

/** "Tomorrow", "the day after tomorrow", "next week" and the weekdays. */
function dayNames(language: string): string[] {
  const relative = new Intl.RelativeTimeFormat(language, { numeric: "auto" });
  const weekday = new Intl.DateTimeFormat(language, { weekday: "long" });
  return [
    ...[relative.format(1, "day"), relative.format(2, "day"), relative.format(1, "week")],
    ...Array.from({ length: 7 }, (_, day) => weekday.format(new Date(2024, 0, day))),
  ];
}

const DAY = anyOf(
  words("today|tonight|tom+or+ow|tmrw?|weekend|weekdays?|daily|weekly|monthly"),
  words("(?:sun|mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?)(?:days?)?"),
  words("(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\\.? \\d+"),
  words("\\d+ (?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*"),
  words("\\d+(?:st|nd|rd|th)|\\d+[/.-]\\d+|(?:next|\\d+|a|two|three) (?:day|week|month|year)s?"),
  `明日|明後日|明朝|明晩|あした|あす|あさって|[今来翌][週月年]|[週月年]末|曜|${NUMERAL}日`,
);
const CLOCK = anyOf(
  words("\\d+[:h]\\d\\d|[\\d.:]+ ?[ap]\\.?m|(?:at|by|around) \\d+|o['’]clock|eod|cob"),
  words("noon|midday|midnight|morning|afternoon|evening|(?:to)?night"),
  words("(?:at|after|before) (?:breakfast|lunch|dinner|work)"),
  `${NUMERAL}時(?!間)|午前|午後|正午|夕方|深夜|夜中|未明|早朝|朝一|昼[休過前]|[朝昼夜晩](?!\\p{sc=Han})`,
);
const TIME_ZONE = anyOf(
  words(
    "utc|gmt|[ecmp][sd]t|ces?t|ee?s?t|wes?t(?= time)|mes?z|[bijk]st|[ecmp]t|a[ecw][sd]t|sgt|hkt",
  ),
  words("eastern|pacific|(?:central|mountain|local|their|his|her) time"),
  "(?:日本|現地|東部|西部|太平洋|[ァ-ヶー]{2})時間",
);

/** Words that join or modify a time, as in "a week from Friday" and "in an hour and a half". */
const MODIFIER =
  "at|on|in|of|by|and|or|from|before|after|until|till|past|around|between|next|this|last|each|half|quarter|early|late|ago|later|week|month|year";
const CONTINUES_AFTER = anyOf(
  `^${words(`${MODIFIER}|[ap]\\.?m|ish|uhr|(?:\\S+ ){1,2}time`)}`,
  "^[\\d(+~〜～–/]",
  // The words before "to" belong to the time, as in "tomorrow first thing to call".
  "^(?:\\S+ ){1,3}to\\b",
);
const CONTINUES_AFTER_JAPANESE = anyOf(
  `^(?:[前後過末中半翌夕かとや]|すぎ|以[降前後内]|まで|明け|${NUMERAL}+[時分日週月])`,
);
const CONTINUES_BEFORE = anyOf(
  `${words(`${MODIFIER}|to|the|coming|following|days?|weeks|months`)}$`,
  "[-~〜～–の]$|から$",
);

/**
 * Whether the text may contain a part of the time. When in doubt it returns true, because a needless
 * dialog costs less than a missed reminder.
 */
export function leavesTimeInText({ time, text, isTimeFirst, hasDay, hasClock }: Split): boolean {
  const foreignDay = () => anyOf(words(OTHER_LANGUAGES.flatMap(dayNames).join("|")));
  return (
    (!hasDay && (DAY.test(text) || foreignDay().test(text))) ||
    (hasClock ? TIME_ZONE.test(text) : CLOCK.test(text)) ||
    (isTimeFirst ? continuesAfter(time, text) : continuesBefore(time, text))
  );
}

function continuesAfter(time: string, text: string): boolean {
  const note = /^(?:to|that|about)\s+(\S*)/i.exec(text);
  if (note) {
    // As in "at 10 to 3" and "Monday to Friday".
    const [, word = ""] = note;
    return /^to/i.test(text) && (/^\d/.test(word) || DAY.test(word) || CLOCK.test(word));
  }
  if (/[には][\s、]*$/.test(time)) {
    return false;
  }
  // After の, the time describes a noun, as in 明日の会議.
  return /の\s*$/.test(time) || CONTINUES_AFTER.test(text) || CONTINUES_AFTER_JAPANESE.test(text);
}

function continuesBefore(time: string, text: string): boolean {
  // A clock time alone does not show that the words before it are English.
  const isAnyLanguage = /^[\s,\d:.]+$/.test(time) && !/[ぁ-ヶ]/.test(text);
  return isAnyLanguage || CONTINUES_BEFORE.test(text);
}
