import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { freePort, reserve } from "../src/ports.js";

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

test("allocated ports cannot be allocated again", { tags: ["journey"] }, async () => {
  const base = await freePort([0, 10]);
  expect([await reserve(base), await reserve(base + 10)]).toEqual([false, false]);
});
