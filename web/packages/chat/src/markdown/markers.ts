/**
 * The invisible characters with which the editor expresses what the dialect would otherwise decide by
 * context. No keyboard types them, so they cannot change how typed text looks. The server's
 * `InvisibleMarkers` has the same definitions.
 */

/** On both sides of `*`, `**` or `~~`, makes it a delimiter whatever its neighbors are. */
export const PIN = "\u2060";
/** Makes the next syntax character literal. */
export const ESCAPE = "\u2063";
/** After a list marker, makes the line an item even if it is empty or has no sibling. */
export const ITEM = "\u2064";

export const PINNED_DELIMITER = /\u2060(\*\*?|~~)\u2060/g;
export const ESCAPED = /\u2063[*_~`[\]>\\]/g;

/** Returns a text for the clipboard, where invisible characters would break a command. */
export function withoutMarkers(text: string): string {
  return text
    .replace(PINNED_DELIMITER, "$1")
    .replace(ESCAPED, (escaped) => escaped.slice(1))
    .replace(/(?<=[ \t])\u2064|\u2060(?=[`[])/g, "");
}
