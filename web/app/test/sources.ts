import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SOURCE } from "../../packages/react/build/sources.ts";

const read = (root: string, isShared: boolean) =>
  readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => ({ file, isShared, code: readFileSync(join(root, file), "utf8") }));

/** The modules and tests of the web app and of `@kodama/react`, by their paths within `src/`. */
export const SOURCES_AND_TESTS = [
  ...read(join(import.meta.dirname, "../src"), false),
  ...read(SOURCE, true),
];

export const SOURCES = SOURCES_AND_TESTS.filter(({ file }) => !file.includes(".test."));
