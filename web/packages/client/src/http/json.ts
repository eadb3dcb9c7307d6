/**
 * Converts field names between the wire's snake_case and the SDK's camelCase. Values and map keys
 * are not converted.
 */

/**
 * Fields whose nested keys are data, not field names: maps by error code and application payloads.
 */
const OPAQUE_FIELDS: ReadonlySet<string> = new Set(["refused", "data"]);

const camelCaseCache = new Map<string, string>();

/** The protocol has few field names. The bound protects against responses with arbitrary keys. */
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

/** Returns a parsed JSON value with all field names converted to camelCase. */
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

/**
 * Returns a copy with snake_case keys. Of the nested objects, only `forward`, `request` and
 * `repeat` are converted. `JSON.stringify` later drops undefined fields.
 */
export function toWire(value: object): Record<string, unknown> {
  const result: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(value)) {
    result[key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)] =
      ["forward", "request", "repeat"].includes(key) && field ? toWire(field) : field;
  }
  return result;
}
