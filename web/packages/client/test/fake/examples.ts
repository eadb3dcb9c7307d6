import { readFileSync } from "node:fs";

export type Fields = Record<string, unknown>;

/** A case of `client-frames.json` or `server-frames.json`. */
export interface FrameExample {
  readonly case: string;
  readonly frame?: Fields;
  readonly text?: string;
  readonly means?: Fields | Fields[];
  readonly refused?: true;
}

/** A case of `http.json`. */
export interface Exchange {
  readonly case: string;
  readonly operation: string;
  readonly request?: Fields;
  readonly status: number;
  readonly answer?: Fields;
  readonly means?: Fields;
}

/** One step of an ordering scenario: an input to the client, or an expected result. */
export interface Step {
  readonly welcome?: number;
  readonly renewed?: number;
  readonly message?: number;
  readonly sync?: readonly number[];
  readonly more?: boolean;
  readonly lost?: true;
  readonly left?: true;
  readonly restored?: true;
  readonly shows?: readonly number[];
  readonly asks?: number;
}

/** Returns the cases of a file in `docs/wire`. Every client must pass them. */
export function examples<T>(file: string): T[] {
  const url = new URL(`../../../../../docs/wire/${file}`, import.meta.url);
  return JSON.parse(readFileSync(url, "utf8"));
}

/** Returns the frames that an example must parse to. */
export function expectedFrames({ frame, means = frame }: FrameExample): Fields[] {
  return [means ?? []].flat();
}

/**
 * Compares a value with the examples, recursively. Returns the fields that no example has, and the
 * missing fields that every example has.
 */
export function schemaViolations(value: unknown, known: readonly unknown[], path = ""): string[] {
  if (Array.isArray(value)) {
    return value.flatMap((item) => schemaViolations(item, known.flat(), path));
  }
  if (typeof value !== "object" || value === null) {
    return [];
  }
  const others = known.filter((one): one is Fields => typeof one === "object" && one !== null);
  const names = new Set(others.flatMap(Object.keys));
  const missing = [...names].filter(
    (name) => !(name in value) && others.every((one) => name in one),
  );
  return [
    ...missing.map((name) => `${path}/${name} is missing`),
    ...Object.entries(value).flatMap(([name, field]) =>
      names.has(name)
        ? schemaViolations(
            field,
            others.flatMap((one) => (name in one ? [one[name]] : [])),
            `${path}/${name}`,
          )
        : [`${path}/${name} is unknown`],
    ),
  ];
}
