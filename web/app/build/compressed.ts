import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { brotliCompressSync, gzipSync } from "node:zlib";
import type { Plugin } from "vite";

const TEXT_FILE = /\.(html|js|css|svg|webmanifest)$/;
/** Smaller files are not worth compressing. */
const MIN_BYTES = 512;

/**
 * Writes `x.gz` and `x.br` next to each text asset `x`, so the server does not compress at run
 * time.
 */
export function compressed(): Plugin {
  let folder = "";
  return {
    name: "kodama-compressed",
    apply: "build",
    configResolved(config) {
      folder = resolve(config.root, config.build.outDir);
    },
    closeBundle(error) {
      if (error || !existsSync(folder)) {
        return; // Another failure here would hide the first.
      }
      for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
        const file = join(folder, name);
        if (TEXT_FILE.test(name) && statSync(file).size >= MIN_BYTES) {
          const content = readFileSync(file);
          writeFileSync(`${file}.gz`, gzipSync(content, { level: 9 }));
          writeFileSync(`${file}.br`, brotliCompressSync(content));
        }
      }
    },
  };
}
