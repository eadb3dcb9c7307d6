/** The maximum number of addresses per request. */
export const MAX_ADDRESSES = 200;

const ADDRESS = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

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
  return [...new Set(parts.filter((part) => part !== ""))];
}

export function isEmailAddress(text: string): boolean {
  return text.length <= 254 && ADDRESS.test(text);
}
