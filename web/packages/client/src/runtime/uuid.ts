import { KodamaError } from "../errors.js";

/**
 * Returns a random UUID (RFC 9562, version 4) in canonical form. `crypto.randomUUID` requires a
 * secure context, and servers in home networks often run without TLS.
 */
export function randomUuid(): string {
  if (!globalThis.crypto?.getRandomValues) {
    throw new KodamaError(
      "crypto.getRandomValues is missing. Import a polyfill before the client.",
    );
  }
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}

export function isUuid(text: string): boolean {
  return /^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$/i.test(text);
}
