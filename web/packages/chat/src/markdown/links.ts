import { memoized } from "./memoized";
import { UNSPACED_SCRIPTS } from "./scripts";

const SCHEMES = new Set(["http:", "https:", "mailto:", "tel:"]);

/** Returns the normalized URL, or null if it is not safe to link. */
export const safeHref = memoized(400, (address): string | null => {
  try {
    const url = new URL(address);
    return SCHEMES.has(url.protocol) && (!url.protocol.startsWith("http") || url.host !== "")
      ? url.href
      : null;
  } catch {
    return null;
  }
});

/** The part of a URL that `urlEnd` does not read: its scheme and any user name and password. */
const SCHEME =
  /(?<![a-z0-9])([a-z][a-z0-9]*:\/\/(?:[\w.%-]*:[\w.~%!$&*+=-]*@)?|mailto:[\w.+%-]+@|tel:\+?(?=\d))/;
const EMAIL = /(?<![\w.@+-])[a-z0-9][\w.+-]*(?<![.-])@[a-z0-9-]+\.[a-z0-9.-]*[a-z0-9]/;
const WITHOUT_SCHEME =
  /(?<![\w.@+-])[a-z0-9][a-z0-9.-]*\.[a-z]{2,}(?::\d+)?\/[\w./@:%?=&#~+-]*(?<![.:?~_])/;
const PACKAGE = /(?<![a-z0-9])@[a-z0-9][\w.-]*\/[a-z0-9][\w./@-]*(?<![._])/;

/** Matches the start of a URL as group 1, or the whole of any other address. */
export const ADDRESS_START = new RegExp(
  [SCHEME, EMAIL, WITHOUT_SCHEME, PACKAGE].map(({ source }) => source).join("|"),
  "gi",
);

/** Whitespace, quotes, other kinds of brackets, invisible markers, and CJK or Arabic punctuation. */
const ENDS =
  /[\s<>`\\“”„«»‹›\u060c\u061b\u061f\u2060\u2063\p{Bidi_C}｀（）「」『』【】〔〕〈〉《》｛｝［］、。，．！？；：…・～〜\p{Cc}]/u;
const ENDS_HOST = /[()*~,;!$&=+|^{"']/;
/** The end of a link's label, the next URL of a list, or a caret that belongs to an emoticon. */
const ENDS_BEFORE = /^(?:\]\(|[,;|]https?:\/\/|\(\^|\^(?![a-z0-9%(]))/i;

interface Context {
  /** In a table row and in `<url|label>`. */
  readonly endsAtPipe: boolean;
  /** Whether a final underscore can close emphasis. */
  readonly mayBeEmphasized: boolean;
}

/** Returns the end of a URL whose host starts at `begin`. */
export function urlEnd(source: string, begin: number, context: Context): number {
  return trimmed(source, begin, endOf(source, begin, context), context);
}

/** Finds the end of a URL, including where Japanese text follows it without a space. */
function endOf(source: string, begin: number, { endsAtPipe }: Context): number {
  let end = begin;
  /** The number of path segments so far. 0 is the host. */
  let depth = 0;
  /**
   * Whether the current part began with a letter of a script without spaces, as in `/wiki/日本語`.
   */
  let joinedPart = false;
  let partBegins = true;
  let parentheses = 0;
  /** Open square and curly brackets. Quotes inside of brackets belong to the URL. */
  let brackets = 0;
  /** Inside of a quoted value, as in `?q="seed"`. */
  let isQuoted = false;
  for (const char of source.slice(begin)) {
    // Lowercase letters and digits never end a URL, and they are most of it.
    if ((char >= "a" && char <= "z") || (char >= "0" && char <= "9")) {
      joinedPart &&= !partBegins;
      partBegins = false;
      end++;
      continue;
    }
    const rest = source.slice(end, end + 48);
    const isNested = parentheses + brackets > 0;
    const precedesWord = /^.[A-Za-z0-9]/.test(rest);
    if (
      ENDS.test(char) ||
      char === "を" ||
      (depth === 0 && ENDS_HOST.test(char)) ||
      (char === "'" && !isNested && !precedesWord) ||
      (char === '"' && !isNested && !isQuoted && !(source[end - 1] === "=" && precedesWord)) ||
      (char === ")" && parentheses === 0) ||
      (char === "}" && brackets === 0) ||
      (char === "|" && endsAtPipe) ||
      ENDS_BEFORE.test(rest)
    ) {
      break;
    }
    const joined = UNSPACED_SCRIPTS.test(char);
    if (partBegins) {
      joinedPart = joined && (depth === 0 ? !/\p{sc=Hira}/u.test(char) : beginsPart(rest, depth));
    }
    if (joined && !joinedPart && !(depth > 0 && FILE_NAME_CONTINUATION.test(rest))) {
      break;
    }
    joinedPart ||= joined;
    if (/[/?#]/.test(char)) {
      depth++;
    }
    parentheses += char === "(" ? 1 : char === ")" ? -1 : 0;
    brackets += /[[{]/.test(char) ? 1 : /[\]}]/.test(char) && brackets > 0 ? -1 : 0;
    isQuoted = isQuoted !== (char === '"');
    joinedPart &&= char !== ")";
    partBegins = char === "(" ? partBegins : /[/.=?&#_+~-]/.test(char);
    end += char.length;
  }
  return end;
}

/** Matches a file name as in `/2026年度資料.pdf`, where the URL continues after the CJK letters. */
const FILE_NAME_CONTINUATION = /^[\p{sc=Han}\p{sc=Katakana}\p{sc=Hangul}ー]+[./_=&%-]+[A-Za-z0-9]/u;
/** Particles and words that commonly follow a URL in a sentence. */
const AFTER_ADDRESS =
  /^(?:[をはがにでのともへやだなねよっ]|か(?:ら|な|も|$)|まで|より|など|さん|見て|みて|くだ|(?:에서|에|으로|로|을|를|은|는|입니다)(?![가-힣]))/;

/**
 * Whether Japanese after a separator belongs to the path: `/wiki/ひらがな`, but not `example.com/です`.
 */
function beginsPart(rest: string, depth: number): boolean {
  return !AFTER_ADDRESS.test(rest) && (depth > 1 || !/^\p{sc=Hira}/u.test(rest));
}

/**
 * Removes trailing sentence punctuation. A closing bracket stays if the URL contains its opening
 * one.
 */
function trimmed(
  source: string,
  begin: number,
  found: number,
  { mayBeEmphasized }: Context,
): number {
  let end = found;
  const open = { ")": 0, "]": 0 };
  for (const char of source.slice(begin, end)) {
    open[")"] += char === "(" ? 1 : char === ")" ? -1 : 0;
    open["]"] += char === "[" ? 1 : char === "]" ? -1 : 0;
  }
  for (; end > begin; end--) {
    const last = source[end - 1] ?? "";
    if ((last === ")" || last === "]") && open[last] < 0) {
      open[last]++;
    } else if (last === "_" ? !mayBeEmphasized : !/[.,;:!?*~'([{|]/.test(last)) {
      break;
    }
  }
  return end;
}
