import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, gzipSync } from "node:zlib";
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
    async closeBundle(error) {
      if (error || !existsSync(folder)) {
        return; // Another failure here would hide the first.
      }
      const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
        .map((name) => join(folder, name))
        .filter((file) => TEXT_FILE.test(file) && statSync(file).size >= MIN_BYTES);
      await Promise.all(files.map(compress));
    },
  };
}

async function compress(file: string): Promise<void> {
  const content = readFileSync(file);
  writeFileSync(`${file}.gz`, gzipSync(content, { level: 9 }));
  writeFileSync(`${file}.br`, await promisify(brotliCompress)(content));
}
