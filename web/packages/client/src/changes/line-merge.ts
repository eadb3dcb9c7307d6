import { diffLines, type LineDiff } from "./line-diff.js";

export interface MergedText {
  readonly text: string;
  /** Whether both sides changed one line. The text then has each version that was not deleted. */
  readonly hasConflict: boolean;
}

/**
 * Merges two edits of a text by line, without losing a line that either side wrote. Unlike diff3, it
 * accepts changes to adjacent lines, and insertions at one position, where ours follow theirs.
 */
export function mergeLines(base: string, ours: string, theirs: string): MergedText {
  if (theirs === base || ours === base || ours === theirs) {
    return { text: ours === base ? theirs : ours, hasConflict: false };
  }
  const lines = linesOf(base);
  const [our, their] = [diffLines(lines, linesOf(ours)), diffLines(lines, linesOf(theirs))];
  const merged: (readonly string[])[] = [];
  let hasConflict = false;
  let start = 0;
  // A region ends at a line that neither side changed. A blank one may be aligned differently by each.
  for (let end = 0; end <= lines.length; end++) {
    const line = lines[end];
    if (
      line === undefined ||
      (line !== "" && our.lines[end] === line && their.lines[end] === line)
    ) {
      const [ourChange, theirChange] = [our, their].map((diff) =>
        changeOf(lines, diff, start, end),
      );
      const isIncluded = includesChange(theirChange as Change, ourChange as Change);
      for (; start <= end; start++) {
        const [original, mine, other] = [lines[start], our.lines[start], their.lines[start]];
        const isMine = !isIncluded && mine !== original && mine !== other;
        const versions = !isMine ? [other] : other === original ? [mine] : [other, mine];
        hasConflict ||= versions.length > 1;
        merged.push(
          union(their.inserted[start] ?? [], (!isIncluded && our.inserted[start]) || []),
          versions.filter((version) => version !== undefined),
        );
      }
    }
  }
  return { text: merged.flat().join("\n"), hasConflict };
}

function linesOf(text: string): readonly string[] {
  return text.split(/\r\n?|\n/);
}

/** What one side did in a region, apart from blank lines. An edited line is both removed and added. */
interface Change {
  /** Indexes in the base. */
  readonly removed: readonly number[];
  readonly added: readonly string[];
}

function changeOf(base: readonly string[], diff: LineDiff, start: number, end: number): Change {
  const removed: number[] = [];
  const added: (readonly string[])[] = [];
  for (let index = start; index <= end; index++) {
    const line = diff.lines[index];
    const isChanged = line !== base[index];
    added.push(diff.inserted[index] ?? [], isChanged && line ? [line] : []);
    if (isChanged && base[index]) {
      removed.push(index);
    }
  }
  return { removed, added: added.flat().filter(Boolean) };
}

/** Whether their text already has our change, as it does when an edit is merged a second time. */
function includesChange(theirs: Change, ours: Change): boolean {
  return (
    ours.added.length > 0 &&
    isSubsequence(ours.added, theirs.added) &&
    isSubsequence(ours.removed, theirs.removed)
  );
}

/** Two insertions stay whole, because interleaving them could break a list or a code block. */
function union(theirs: readonly string[], ours: readonly string[]): readonly string[] {
  if (isSubsequence(ours, theirs)) {
    return theirs;
  }
  return isSubsequence(theirs, ours) ? ours : [...theirs, ...ours];
}

function isSubsequence<T>(part: readonly T[], whole: readonly T[]): boolean {
  return whole.reduce((found, item) => found + Number(part[found] === item), 0) === part.length;
}
