import type { Due } from "@kodama/chat/tasks";
import { deviceTimeZone, fieldsOf } from "@kodama/ui/i18n";
import { parseReminder } from "./parseReminder";

/** Each start costs several attempts to parse, so only the beginning of a long text is read. */
const MAX_TEXT = 600;
const MAX_PHRASE = 32;

/** Where a date can start or end. Japanese has no spaces. */
const START = /(?<![\w@/.:-])[a-z\d]|[明今本来次あ]|[日月火水木金土](?=曜)/g;
const END = /(?<=[a-z\d])(?![\w:/-])|(?<=[^\0-~])/g;
/** Excludes "good morning" and "look at 3". */
const HAS_DAY =
  /day|morrow|tonight|week|\d-\d|(?<!at|in) \d+(?:st|nd|rd|th)?\b|\d\S* [a-z]{3}|[日曜週/]|あ[しさ]|今[夜晩]/;
const HAS_CLOCK = /\d[:.]\d|\d ?[ap]\.?m|at \d|\bnoon|\d時|正午/;
const IS_OTHER_DAY = /(?:\b(?:last|every|each|since|after|from) |[先毎再][週月]?の?|月)$/;
const DEADLINE_BEFORE = /(?:\b(?:by|due|until|till|before|deadline)|期限は?|締め?切り?は?)[\s:]*$/;
const DEADLINE_AFTER = /^\s*(?:\(.\))?(?:まで|中|締)/;

/**
 * Finds the due date in the text of a task, in English or Japanese: the first one that is marked as a
 * deadline, or else the only one. Returns a time only if the text has one.
 */
export function findDue(input: string, writtenAt: Date): Due | undefined {
  const text = input.slice(0, MAX_TEXT).normalize("NFKC").toLowerCase();
  const today = new Date(writtenAt.getFullYear(), writtenAt.getMonth(), writtenAt.getDate());
  const ends = Array.from(text.matchAll(END), ({ index }) => index).reverse();
  const found: Due[] = [];
  let position = 0;
  for (const { index: start } of text.matchAll(START)) {
    const candidates = start < position ? [] : ends;
    for (const end of candidates.filter((end) => end > start && end - start <= MAX_PHRASE)) {
      const due = parse(text.slice(start, end), /^[ぁ-ん(]/.test(text.slice(end)), today);
      if (due) {
        const before = text.slice(0, start);
        if (!IS_OTHER_DAY.test(before)) {
          if (DEADLINE_BEFORE.test(before) || DEADLINE_AFTER.test(text.slice(end))) {
            return due;
          }
          found.push(due);
        }
        position = end;
        break;
      }
    }
  }
  return found.length === 1 ? found[0] : undefined;
}

function parse(phrase: string, isJapanese: boolean, today: Date): Due | undefined {
  if (!HAS_DAY.test(phrase) || /[のには、]$/.test(phrase)) {
    return undefined;
  }
  // Only a Japanese particle makes 1/15 a month and a day.
  const { at, text } = parseReminder(isJapanese ? `${phrase}に` : phrase, today);
  if (!at || text !== "") {
    return undefined;
  }
  return HAS_CLOCK.test(phrase)
    ? { dueAt: at.toISOString() }
    : { dueDate: fieldsOf(at, deviceTimeZone()).date };
}
