import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

function read(workspace: string) {
  const root = join(import.meta.dirname, "../..", workspace, "src");
  return readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => ({ file, workspace, code: readFileSync(join(root, file), "utf8") }));
}

/** The modules and tests of the web app and its React packages, by their paths within `src/`. */
export const SOURCES_AND_TESTS = ["app", "packages/ui", "packages/chat", "packages/react"].flatMap(
  read,
);

export const SOURCES = SOURCES_AND_TESTS.filter(({ file }) => !file.includes(".test."));
