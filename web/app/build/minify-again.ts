import { minify } from "@swc/core";
import type { Plugin } from "vite";

/** Minifies the chunks again with SWC. Its output compresses about 1% better than Vite's. */
export function minifyAgain(chunkNames: readonly string[]): Plugin {
  return {
    name: "kodama-minify-again",
    apply: "build",
    generateBundle: {
      order: "post",
      async handler(_options, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type === "chunk" && chunkNames.includes(file.name)) {
            file.code = (
              await minify(file.code, { module: true, ecma: 2022, compress: {}, mangle: true })
            ).code;
          }
        }
      },
    },
  };
}
