import { PIN, PINNED_DELIMITER } from "./markers";
import { UNSPACED_SCRIPTS } from "./scripts";
import type { Marks, Range } from "./tree";

/**
 * Finds emphasis. Standard Markdown's rules assume Latin words and remove asterisks from formulas
 * and file names. Here a delimiter counts only at a word boundary, with a space, bracket or
 * punctuation on one side and a word on the other. `**` is rarely literal, so it also works inside
 * scripts written without spaces, as in これは**大事**です. A pinned delimiter counts anywhere.
 */

const RUN = /\*+|_+|~+/g;
/** A placeholder for a link, code or an escaped character. */
export const PLACEHOLDER = "\uFFFC";

const WORD = /[\p{L}\p{N}\p{M}\uFFFC]/u;
const DIGIT = /\p{N}/u;
const BLANK = /^$|[\s|]/u;
/** The characters allowed before an opening delimiter. */
const BEFORE =
  /^$|[\s|\p{Ps}\p{Pi}\p{Pf}\p{Bidi_C}\u060c\u061b\u061f¿¡\p{Pd}\p{Extended_Pictographic}\uFFFC"'.,;:!?…、。，．！？：；・」』）】》〉]/u;
/** The characters allowed after a closing delimiter. */
const AFTER =
  /^$|[\s|\p{Pe}\p{Pi}\p{Pf}\p{Bidi_C}\u060c\u061b\u061f\p{Pd}\p{Extended_Pictographic}\uFFFC"'.,;:!?…、。，．！？：；・「『（【《〈]/u;
/** The characters that emphasized text may start and end with. */
const FIRST = /[\p{L}\p{N}\p{Ps}\p{Pi}\p{Sc}\p{Extended_Pictographic}\uFFFC"'#@+\-−±¿¡»]/u;
const LAST =
  /[\p{L}\p{N}\p{M}\p{Pe}\p{Pf}\p{Sc}\p{Extended_Pictographic}\uFFFC"'“«\u061f.!?…。！？:：%％+#]/u;
/** Next to a space, bold text may also start with a symbol, a `/command` or an `:emoji:`. */
const FIRST_IN_BOLD = /^(?:[\p{So}•→]|[/:][\p{L}\p{N}])/u;
const LAST_IN_BOLD = /[\p{So}\p{Emoji_Modifier}→,;、]/u;
/** The maximum number of unclosed delimiters that are tracked. */
const MAX_OPEN = 32;
/** These characters occur in emoticons: (*ﾟ∀ﾟ*). */
const EMOTICON = /[\uff9e\uff9f]/;

interface Run {
  readonly mark: string;
  readonly from: number;
  readonly length: number;
  readonly opens: boolean;
  readonly closes: boolean;
  /** The characters around the whole group of adjacent delimiters. */
  readonly before: string;
  readonly after: string;
  /** The number of blank lines before the run. */
  readonly part: number;
  /**
   * The number of characters already consumed: as closers from its start, and as openers from its
   * end.
   */
  closed: number;
  opened: number;
}

export type Emphasis = Marks & { readonly kind: "strong" | "emphasis" | "strike" };

/**
 * @param text the part of a message in which delimiters count, with non-text replaced by the
 * placeholder
 * @param offset the start of that part in the message
 */
export function emphasisIn(text: string, offset: number): readonly Emphasis[] {
  const found: Emphasis[] = [];
  const open: RegExpExecArray[] = [];
  let outline = text;
  for (const closer of text.includes(PIN) ? text.matchAll(PINNED_DELIMITER) : []) {
    const at = open.findIndex(([delimiter]) => delimiter === closer[0]);
    const [opener] = at < 0 ? [] : open.splice(at);
    if (opener === undefined) {
      open.push(closer);
      continue;
    }
    const start = opener.index + opener[0].length;
    const end = closer.index + closer[0].length;
    found.push(...unpinnedIn(outline.slice(start, closer.index), offset + start), {
      kind: closer[1] === "~~" ? "strike" : closer[1] === "**" ? "strong" : "emphasis",
      open: range(opener.index, start, offset),
      close: range(closer.index, end, offset),
    });
    // Like a link, the pair is one word for the delimiters around it.
    outline = outline.slice(0, opener.index).padEnd(end, PLACEHOLDER) + outline.slice(end);
  }
  return [...found, ...unpinnedIn(outline, offset)];
}

function unpinnedIn(text: string, offset: number): readonly Emphasis[] {
  const found: Emphasis[] = [];
  const open: Run[] = [];
  for (const run of runsOf(text)) {
    if (isIdentifier(open.at(-1), run, text)) {
      open.pop();
      continue;
    }
    while (run.closes && run.closed < run.length) {
      const at = open.findLastIndex((opener) => matches(opener, run, text));
      const opener = open[at];
      if (opener === undefined) {
        break;
      }
      const size = Math.min(left(opener), left(run), 2);
      const to = opener.from + opener.length - opener.opened;
      const from = run.from + run.closed;
      opener.opened += size;
      run.closed += size;
      found.push({
        kind: run.mark === "~" ? "strike" : size === 2 ? "strong" : "emphasis",
        open: range(to - size, to, offset),
        close: range(from, from + size, offset),
      });
      open.length = left(opener) > 0 ? at + 1 : at;
    }
    if (run.opens && run.closed === 0) {
      open.push(run);
      if (open.length > MAX_OPEN) {
        open.shift();
      }
    }
  }
  return found;
}

function range(from: number, to: number, offset: number): Range {
  return { from: from + offset, to: to + offset };
}

function left(run: Run): number {
  return run.length - run.opened - run.closed;
}

function runsOf(text: string): readonly Run[] {
  const found: Run[] = [];
  const all = [...text.matchAll(RUN)].map((match) => ({ at: match.index, run: match[0] }));
  const gaps = [...text.matchAll(/\n[ \t]*\n/g)].map((match) => match.index);
  let part = 0;
  // Adjacent delimiter runs share the same surrounding characters.
  for (let first = 0, next = 0; first < all.length; first = next) {
    let end = all[first]?.at ?? 0;
    for (next = first; all[next]?.at === end; next++) {
      end += all[next]?.run.length ?? 0;
    }
    while ((gaps[part] ?? Number.POSITIVE_INFINITY) < end) {
      part++;
    }
    const before = characterBefore(text, all[first]?.at ?? 0);
    const after = characterAt(text, end);
    for (const { at, run } of all.slice(first, next)) {
      const mark = run[0] ?? "";
      if (mark === "~" ? run.length === 2 : run.length <= 3) {
        found.push({
          mark,
          from: at,
          length: run.length,
          opens: mayOpen(mark, run.length, before, after, characterAt(text, end, 1)),
          closes: mayClose(mark, run.length, before, after, characterAt(text, end, 1)),
          before,
          after,
          part,
          closed: 0,
          opened: 0,
        });
      }
    }
  }
  return found;
}

function mayOpen(mark: string, length: number, before: string, after: string, next: string) {
  if (mark === "*" && length > 1 && before.trim() === "" && FIRST_IN_BOLD.test(after + next)) {
    return true;
  }
  if (!FIRST.test(after) || EMOTICON.test(after)) {
    return false;
  }
  if (mark === "*" && length > 1) {
    // Arabic attaches "and" and prepositions to the next word.
    return (
      BEFORE.test(before) || UNSPACED_SCRIPTS.test(before + after) || /\p{sc=Arab}/u.test(before)
    );
  }
  // (*^_^*), (*ノωノ), `*1` of a footnote
  return (
    BEFORE.test(before) &&
    ((mark !== "_" && BLANK.test(before)) || WORD.test(after)) &&
    !(/[(（]/.test(before) && UNSPACED_SCRIPTS.test(after)) &&
    !(mark === "*" && DIGIT.test(after) && !WORD.test(next) && !/[%％.,]/.test(next))
  );
}

function mayClose(mark: string, length: number, before: string, after: string, next: string) {
  if (mark === "*" && length > 1 && after.trim() === "" && LAST_IN_BOLD.test(before)) {
    return true;
  }
  if (!LAST.test(before) || EMOTICON.test(before)) {
    return false;
  }
  // In `__init__.py` the word continues.
  const ends =
    AFTER.test(after) && !(/[.\-:]/.test(after) && WORD.test(next) && !UNSPACED_SCRIPTS.test(next));
  if (mark === "*" && length > 1) {
    return (
      ends || UNSPACED_SCRIPTS.test(after) || UNSPACED_SCRIPTS.test(before) || /\p{L}/u.test(after)
    );
  }
  return ends || (mark !== "_" && UNSPACED_SCRIPTS.test(after) && !DIGIT.test(after));
}

/**
 * Whether two delimiters are part of an identifier, as in `__main__`, `__FILE__` or `__init__.py`.
 */
function isIdentifier(opener: Run | undefined, run: Run, text: string): boolean {
  if (opener?.mark !== run.mark || opener.length !== run.length) {
    return false;
  }
  const from = opener.from + opener.length;
  const name = run.from - from < 64 ? text.slice(from, run.from) : " ";
  return run.closes
    ? run.mark === "_" && run.length === 2 && /^(?:[a-z][a-z0-9_]*|[A-Z][A-Z0-9_]*)$/.test(name)
    : !/\s/.test(name);
}

function matches(opener: Run, closer: Run, text: string): boolean {
  if (opener.mark !== closer.mark || left(opener) === 0) {
    return false;
  }
  const sizes = [left(opener), left(closer)];
  if (sizes[0] !== sizes[1] && !sizes.includes(3)) {
    return false;
  }
  if (opener.mark === "*" && opener.length > 1) {
    // Exponents: 縦**2 + 横**2, f(**a)**b
    return (
      !(WORD.test(opener.before) && DIGIT.test(opener.after) && DIGIT.test(closer.after)) &&
      !(
        WORD.test(closer.after) &&
        !UNSPACED_SCRIPTS.test(closer.before + closer.after) &&
        !BEFORE.test(opener.before)
      ) &&
      !(closer.before === ")" && !text.slice(opener.from, closer.from).includes("("))
    );
  }
  return opener.mark === "~" || opener.part === closer.part;
}

function characterAt(text: string, index: number, skipped = 0): string {
  const [...characters] = text.slice(index, index + 2 * (skipped + 1));
  return characters[skipped] ?? "";
}

function characterBefore(text: string, index: number): string {
  const end = text[index - 1] === "\uFE0F" ? index - 1 : index; // skips an emoji's variation selector
  return [...text.slice(Math.max(0, end - 2), end)].at(-1) ?? "";
}
