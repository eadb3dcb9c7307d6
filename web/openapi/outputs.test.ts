import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { outputs, ROOT, readSources } from "./outputs.mjs";

test("the files that are generated from docs/openapi are current", () => {
  const stale = Object.entries(outputs(readSources()))
    .filter(([path, text]) => readFileSync(join(ROOT, path), "utf8") !== text)
    .map(([path]) => path);

  expect(stale, "Edit only docs/openapi, then run: npm run generate --prefix web").toEqual([]);
});

test("a new response field reaches the TypeScript client without any other edit", () => {
  const sources = readSources();
  const field = "        order_number: {type: string, description: Absent without `room_id`.}\n";
  sources["rooms.yaml"] = sources["rooms.yaml"].replace(
    /^ {4}Room:\n.*?^ {6}properties:\n/ms,
    (start: string) => start + field,
  );

  expect(outputs(sources)["web/packages/client/src/api/schemas.ts"]).toContain(
    "interface Room {\n  /** Absent without `roomId`. */\n  readonly orderNumber?: string;\n",
  );
});
