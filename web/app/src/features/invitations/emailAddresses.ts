/** The most that go at once. */
export const MAX_ADDRESSES = 200;

const ADDRESS = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

/** Addresses as people paste them: one a line, with commas between, or as `"Doe, Ann" <ann@example.com>`. */
export function parseAddresses(text: string): readonly string[] {
  const parts = text
    .normalize("NFKC")
    .replace(/"[^"\n]*"/g, "")
    .split(/[\n,;、]+/)
    .flatMap((part) => (/<([^<>]*)>/.exec(part)?.[1] ?? part).split(/\s+/));
  return [...new Set(parts.filter((part) => part !== ""))];
}

export function isEmailAddress(text: string): boolean {
  return text.length <= 254 && ADDRESS.test(text);
}
