import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { bundle } from "./bundle.mjs";
import { wireExamples } from "./examples.mjs";
import { typescript } from "./typescript.mjs";

export const ROOT = join(import.meta.dirname, "../..");

/** Returns the text of each file of docs/openapi, by name. */
export function readSources() {
  const folder = join(ROOT, "docs/openapi");
  const names = readdirSync(folder).filter((name) => name.endsWith(".yaml"));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")]));
}

/** Returns the text of each generated file, by its path in the repository. */
export function outputs(sources) {
  const bundled = bundle(sources);
  const api = parse(bundled, { merge: true });
  const table = parse(readFileSync(join(import.meta.dirname, "typescript-types.yaml"), "utf8"));
  return {
    "docs/openapi.yaml": bundled,
    "web/packages/client/src/api/schemas.ts": typescript(api, table),
    "docs/wire/http-openapi.json": wireExamples(api),
  };
}
