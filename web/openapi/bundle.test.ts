import { expect, test } from "vitest";
import { parse } from "yaml";
import { bundle } from "./bundle.mjs";

const SOURCES = {
  "index.yaml": "openapi: 3.1.0\n# The order.\nx-files: [b.yaml, a.yaml]\n",
  "a.yaml": `paths:
  /a:
    description: |
      One.

      Two.
# A comment at the margin.
  /c: {$ref: "#/components/schemas/B"}

components:
  schemas:
    A: &text {type: string}
    C: *text`,
  "b.yaml": "components:\n  schemas:\n    B: {type: integer}\npaths:\n  /b: {}\n",
};

test("the bundle has the paths and components of all files, in the listed order", () => {
  const bundled = parse(bundle(SOURCES));

  expect(bundled).toEqual({
    openapi: "3.1.0",
    paths: {
      "/a": { description: "One.\n\nTwo.\n" },
      "/b": {},
      "/c": { $ref: "#/components/schemas/B" },
    },
    components: {
      schemas: { A: { type: "string" }, B: { type: "integer" }, C: { type: "string" } },
    },
  });
  expect(Object.keys(bundled.paths)).toEqual(["/b", "/a", "/c"]);
});

test("files that the index does not list follow in alphabetical order", () => {
  const added = { "e.yaml": "paths:\n  /e: {}\n", "d.yaml": "paths:\n  /d: {}\n" };

  const bundled = parse(bundle({ ...added, ...SOURCES }));

  expect(Object.keys(bundled.paths)).toEqual(["/b", "/a", "/c", "/d", "/e"]);
});

test.each([
  ["index.yaml", "x-files: [d.yaml]", "index.yaml: x-files lists d.yaml, which does not exist"],
  ["a.yaml", "paths:\n  /b: {}", "a.yaml: /b is already defined in b.yaml"],
  ["a.yaml", "path:\n  /a: {}", "a.yaml: Unknown section path"],
  ["a.yaml", "components:\n  schema:\n    A: {}", "a.yaml: Unknown section schema"],
  ["a.yaml", "paths:\n  /a: [", "a.yaml: Flow sequence"],
  ["a.yaml", "paths: {/a: {}}", "a.yaml: Write each section as a block"],
  ["b.yaml", "paths:\n  /b: {}", "a.yaml: No file defines #/components/schemas/B"],
])("a faulty %s is rejected: %j", (file, text, message) => {
  expect(() => bundle({ ...SOURCES, [file]: text })).toThrow(`docs/openapi/${message}`);
});
