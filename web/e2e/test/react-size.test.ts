import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { minifySync } from "vite";
import { expect, test } from "../src/test.js";

const DIST = join(import.meta.dirname, "../../packages/react/dist");
/** With gzip. The manual states this figure. */
const MAX_BYTES = 251_000;
/** The chunks that an open conversation loads, apart from their imports. */
const CHUNKS = ["./index.js", "./runtime.js", "./conversation.js", "./editor.js", "./files.js"];
const STATIC_IMPORT = /(?<=^import (?:[^"]+ from )?")[^"]+/gm;

for (const language of ["en", "ja"]) {
  test(`the chunks of an embedded conversation stay within their budget (${language})`, () => {
    const files = new Set([...CHUNKS, `./${language}.js`]);
    const libraries = new Set<string>();
    let bytes = 0;
    for (const file of files) {
      const source = readFileSync(join(DIST, file), "utf8");
      bytes += gzipSync(minifySync(file, source, { module: true }).code).length;
      for (const path of source.match(STATIC_IMPORT) ?? []) {
        (path.startsWith("./") ? files : libraries).add(path);
      }
    }

    // Radix is not bundled, so it would add to the download without being counted.
    expect([...libraries].sort()).toEqual(["react", "react-dom", "react/jsx-runtime"]);
    expect(bytes).toBeLessThanOrEqual(MAX_BYTES);
  });
}
