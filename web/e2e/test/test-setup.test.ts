import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

// Vitest imports the files of every tier, but runs no afterAll hook in a file whose tests it skips.
test("no test file starts a server when it is imported", { tags: ["journey"] }, () => {
  const offenders = readdirSync(import.meta.dirname)
    .filter((name) => name.endsWith(".test.ts"))
    .filter((name) =>
      /^(const|let) .*= await [\w.]*start/m.test(
        readFileSync(join(import.meta.dirname, name), "utf8"),
      ),
    );

  expect(offenders).toEqual([]);
});
