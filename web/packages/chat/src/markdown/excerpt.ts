/** Longer texts are collapsed until the user expands them. */
const MAX_LINES = 24;
const MAX_LENGTH = 1600;
const EXCERPT_LINES = 12;
const EXCERPT_LENGTH = 700;

export function isLong(source: string): boolean {
  return source.length > MAX_LENGTH || source.split("\n", MAX_LINES + 1).length > MAX_LINES;
}

/** Returns the start of a long text, or undefined if the text is short enough to show in full. */
export function excerptOf(source: string): string | undefined {
  if (!isLong(source)) {
    return undefined;
  }
  const text = source
    .split("\n", EXCERPT_LINES)
    .join("\n")
    .slice(0, EXCERPT_LENGTH)
    .replace(/[\ud800-\udbff]$/, "");
  const fences = text.match(/^ {0,3}`{3,}/gm) ?? [];
  // Close a code block that continues past the excerpt.
  return fences.length % 2 === 1 ? `${text}\n${fences.at(-1)?.trim()}` : text;
}
