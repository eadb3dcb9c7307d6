import { readFileSync } from "node:fs";
import { parse } from "yaml";

interface Body {
  readonly content?: Record<string, unknown>;
}

interface Operation {
  readonly operationId?: string;
  readonly deprecated?: boolean;
  readonly requestBody?: Body;
  readonly responses?: Record<string, Body>;
}

const text = readFileSync(new URL("../../../../../docs/openapi.yaml", import.meta.url), "utf8");
const paths: Record<string, Record<string, Operation>> = parse(text, { maxAliasCount: -1 }).paths;

function hasJson({ requestBody, responses = {} }: Operation): boolean {
  const successes = Object.entries(responses).filter(([status]) => status.startsWith("2"));
  return [requestBody, ...successes.map(([, body]) => body)].some(
    (body) => body?.content?.["application/json"],
  );
}

/** The operations of `docs/openapi.yaml` by `operationId`, without the deprecated aliases. */
export const OPERATIONS = new Map(
  Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods)
      .filter(([, { operationId, deprecated }]) => operationId && !deprecated)
      .map(([method, operation]) => [
        String(operation.operationId),
        { method: method.toUpperCase(), path, hasJson: hasJson(operation) },
      ]),
  ),
);
