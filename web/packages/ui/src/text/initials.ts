/**
 * Returns two initials for Latin, Cyrillic and Greek names, and one character for other scripts.
 * Never splits a grapheme.
 */
export function initials(name: string): string {
  const words = name
    .replace(/ \([@#].*/, "") // The username or ID that follows an ambiguous name.
    .trim()
    .split(/[\s._-]+/u)
    .filter(Boolean);
  const first = firstGrapheme(words[0] ?? "");
  if (!/^\p{Script=Latin}|^\p{Script=Cyrillic}|^\p{Script=Greek}/u.test(first)) {
    return first || "?";
  }
  const last = words.length > 1 ? firstGrapheme(words.at(-1) ?? "") : "";
  return (first + (/^\p{L}/u.test(last) ? last : "")).toUpperCase();
}

let segmenter: Intl.Segmenter | undefined;

function firstGrapheme(text: string): string {
  if (typeof Intl.Segmenter === "function") {
    segmenter ??= new Intl.Segmenter();
    for (const { segment } of segmenter.segment(text)) {
      return segment;
    }
    return "";
  }
  return [...text][0] ?? "";
}
