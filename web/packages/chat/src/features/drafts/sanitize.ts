/**
 * Converts the line separators of slides and word processors to line feeds, removes NUL, and replaces
 * lone surrogates with U+FFFD. The server accepts neither of the last two.
 */
export function sanitizeText(text: string): string {
  return text
    .replaceAll("\0", "")
    .replace(/[\v\f\x85\u2028\u2029]/g, "\n")
    .replace(/\p{Surrogate}/gu, "\ufffd");
}
