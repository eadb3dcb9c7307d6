import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { TestEditor } from "../../../../test/editor";
import { PROPERTIES } from "../../../../test/rules/properties";
import { seeded } from "../../../../test/rules/random";

// `e2e/test/editor-rules.test.ts` runs the same properties in browsers. EDITOR_RUNS=2000 searches longer.
const RUNS = Number(process.env["EDITOR_RUNS"] ?? 25);

const AS_TYPED = readFileSync(
  join(import.meta.dirname, "../../../../../../../docs/wire/as-typed.txt"),
  "utf8",
)
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("== "));

beforeEach(() => void vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", false));

test("1. every literal line is stored and shown unchanged", () => {
  const typed = new TestEditor();
  for (const line of AS_TYPED) {
    typed.editor.setText("");
    typed.paste(line);
    expect([typed.text, typed.editor.element.textContent]).toEqual([line, line]);
  }
});

for (const [name, property] of Object.entries(PROPERTIES)) {
  test(name, { timeout: 120_000 + 200 * RUNS }, () => {
    let latest: TestEditor | undefined;
    const open = (text?: string) => {
      latest = new TestEditor(text);
      return latest;
    };
    for (let seed = 1; seed <= RUNS; seed++) {
      try {
        for (const keys of property(seeded(seed), open) ?? []) {
          latest?.type(keys);
        }
      } catch (error) {
        throw Object.assign(error as Error, { message: `Seed ${seed}: ${error}` });
      }
    }
  });
}
