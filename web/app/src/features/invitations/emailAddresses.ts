/** The maximum number of addresses per request. */
export const MAX_ADDRESSES = 200;

/**
 * Parses pasted email addresses: one per line, comma-separated, or as `"Doe, Ann"
 * <ann@example.com>`.
 */
export function parseAddresses(text: string): readonly string[] {
  const parts = text
    .normalize("NFKC")
    .replace(/"[^"\n]*"/g, "")
    .split(/[\n,;、\u060c\u061b]+/)
    .flatMap((part) => (/<([^<>]*)>/.exec(part)?.[1] ?? part).split(/\s+/));
  // The first spelling stays if two addresses differ only in case.
  const keys = parts.map((part) => part.toLowerCase());
  return parts.filter((part, index) => part !== "" && keys.indexOf(part.toLowerCase()) === index);
}
