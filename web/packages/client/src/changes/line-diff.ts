/** How a text differs from its base, line by line. */
export interface LineDiff {
  /** The new text of each line of the base, or undefined if the line was deleted. */
  readonly lines: readonly (string | undefined)[];
  /** The lines that were inserted before each line of the base. The last entry is for the end. */
  readonly inserted: readonly (readonly string[])[];
}

/** An index in the base and one in the changed text. */
type Pair = readonly [number, number];

/** Together, these limits keep the cost at O(n log n) for any text. */
const MAX_DEPTH = 6;
const MAX_CANDIDATES = 16;

/**
 * Compares two texts with the patience algorithm, which aligns the lines that occur once in both and
 * then the ranges between them. A line stays aligned when its checkbox is toggled. The remaining lines
 * are paired by similarity, so that an edited line is not mistaken for a deletion and an insertion.
 */
export function diffLines(base: readonly string[], changed: readonly string[]): LineDiff {
  const [a, b] = [base.map(withoutCheck), changed.map(withoutCheck)];
  const lines: (string | undefined)[] = base.map(() => undefined);
  const inserted: string[][] = [...base, ""].map(() => []);
  let next: Pair = [0, 0];
  const keep = (i: number, j: number) => {
    inserted[next[0]] = changed.slice(next[1], j);
    if (i < base.length) {
      lines[i] = changed[j];
    }
    next = [i + 1, j + 1];
  };
  const align = ([i, j]: Pair, end: Pair, depth: number): void => {
    let [iEnd, jEnd] = end;
    while (i < iEnd && j < jEnd && a[i] === b[j]) {
      keep(i++, j++);
    }
    while (i < iEnd && j < jEnd && a[iEnd - 1] === b[jEnd - 1]) {
      [iEnd, jEnd] = [iEnd - 1, jEnd - 1];
    }
    const [left, right] = [a.slice(i, iEnd), b.slice(j, jEnd)];
    const anchors = depth < MAX_DEPTH ? anchorsOf(left, right) : [];
    let from: Pair = [i, j];
    for (const [x, y] of anchors.length > 0 ? anchors : similarPairs(left, right)) {
      if (anchors.length > 0) {
        align(from, [i + x, j + y], depth + 1);
      }
      keep(i + x, j + y);
      from = [i + x + 1, j + y + 1];
    }
    if (anchors.length > 0) {
      align(from, [iEnd, jEnd], depth + 1);
    }
    while (iEnd < end[0]) {
      keep(iEnd++, jEnd++);
    }
  };
  align([0, 0], [a.length, b.length], 0);
  keep(a.length, b.length);
  return { lines, inserted };
}

function withoutCheck(line: string): string {
  return line.replace(/^([\s>]*(?:[-*]|\d+[.)])\s+)\[[xX]\]/, "$1[ ]");
}

/** Pairs the lines that occur once on both sides or, without any, the nth occurrences of each line. */
function anchorsOf(a: readonly string[], b: readonly string[]): readonly Pair[] {
  const [inA, inB] = [positionsOf(a), positionsOf(b)];
  const unique: Pair[] = [];
  const repeated: Pair[] = [];
  for (const [line, positions] of inA) {
    const others = inB.get(line) ?? [];
    const pairs = positions.length === 1 && others.length === 1 && line !== "" ? unique : repeated;
    for (const [n, j] of others.slice(0, positions.length).entries()) {
      pairs.push([positions[n] as number, j]);
    }
  }
  return longestIncreasing((unique.length > 0 ? unique : repeated).sort(([x], [y]) => x - y));
}

function positionsOf(lines: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const positions = new Map<string, number[]>();
  for (const [index, line] of lines.entries()) {
    const known = positions.get(line) ?? [];
    known.push(index);
    positions.set(line, known);
  }
  return positions;
}

/** Returns the longest subsequence whose second indexes increase. */
function longestIncreasing(pairs: readonly Pair[]): readonly Pair[] {
  interface Link {
    readonly pair: Pair;
    readonly previous: Link | undefined;
  }
  const tails: Link[] = [];
  for (const pair of pairs) {
    let [low, high] = [0, tails.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      [low, high] = (tails[middle] as Link).pair[1] < pair[1] ? [middle + 1, high] : [low, middle];
    }
    tails[low] = { pair, previous: tails[low - 1] };
  }
  const longest: Pair[] = [];
  for (let link = tails.at(-1); link; link = link.previous) {
    longest.push(link.pair);
  }
  return longest.reverse();
}

/** Pairs each line of the shorter side with the most similar one of the other, in order. */
function similarPairs(a: readonly string[], b: readonly string[]): readonly Pair[] {
  if (a.length > b.length) {
    return similarPairs(b, a).map(([j, i]) => [i, j]);
  }
  let from = 0;
  return a.map((line, i) => {
    const end = Math.min(from + MAX_CANDIDATES, b.length - a.length + i + 1);
    const scores = b.slice(from, end).map((other) => similarity(line, other));
    from += scores.indexOf(Math.max(...scores)) + 1;
    return [i, from - 1];
  });
}

/** Counts the characters with which both lines start or end. */
function similarity(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < length && a[start] === b[start]) {
    start++;
  }
  while (start + end < length && a.at(-1 - end) === b.at(-1 - end)) {
    end++;
  }
  return start + end;
}
