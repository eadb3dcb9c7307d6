/**
 * Between the wire's snake_case and this SDK's camelCase. Only the keys of fields change: values
 * stay as they are, and so do the keys of maps.
 */

/** The fields whose names inside are not the protocol's: maps of words, and what applications say. */
const OPAQUE_FIELDS: ReadonlySet<string> = new Set(["refused", "data"]);

const camelCaseCache = new Map<string, string>();

/** Field names are few; the bound is for a server that sends what is not field names. */
const MAX_CACHE_SIZE = 1_000;

function toCamelCase(key: string): string {
  let cached = camelCaseCache.get(key);
  if (cached === undefined) {
    cached = key.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
    if (camelCaseCache.size < MAX_CACHE_SIZE) {
      camelCaseCache.set(key, cached);
    }
  }
  return cached;
}

/** A parsed JSON value with the key of every field in camelCase. */
export function fromWire(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.map(fromWire);
  }
  if (typeof value === "object" && value !== null) {
    const result: Record<string, unknown> = {};
    for (const [key, field] of Object.entries(value)) {
      result[toCamelCase(key)] = OPAQUE_FIELDS.has(key) ? field : fromWire(field);
    }
    return result;
  }
  return value;
}

/** An object with its own keys in snake_case; `undefined` fields are left out by JSON. */
export function toWire(value: object): Record<string, unknown> {
  const result: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(value)) {
    result[key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)] = field;
  }
  return result;
}
