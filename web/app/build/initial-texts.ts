import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

/** The chunks that load without the lazy texts. */
const INITIAL_CHUNKS = [
  "index",
  "early",

  "Conversation",
  "InboxPane",
  "recovery",
  "richText",
];

/**
 * Fails the build if a startup chunk uses a lazily loaded translation from `enLazy.ts`.
 */
export function checkInitialTexts(): Plugin {
  let root = "";
  return {
    name: "kodama-first-texts",
    apply: "build",
    configResolved(config) {
      root = config.root;
    },
    generateBundle(_options, bundle) {
      const folder = join(root, "src");
      const source = readdirSync(folder, { recursive: true, encoding: "utf8" })
        .filter((file) => file.endsWith("enLazy.ts"))
        .map((file) => readFileSync(join(folder, file), "utf8"))
        .join("\n");
      const lazyKeys = [...source.matchAll(/^ {2}"([\w.]+)":/gm)].map(([, key = ""]) => key);
      const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
      for (const { name, code } of chunks.filter((chunk) => INITIAL_CHUNKS.includes(chunk.name))) {
        // Error keys are computed from the response, so they do not appear in the code.
        const used = lazyKeys.filter(
          (key) => key.startsWith("error.") || new RegExp(`["'\`]${key}["'\`]`).test(code),
        );
        if (used.length > 0) {
          this.error(
            `The startup chunk ${name} uses lazy texts. Move them to en.ts and ja.ts: ${used.join(", ")}`,
          );
        }
      }
      if (
        lazyKeys.length === 0 ||
        !INITIAL_CHUNKS.every((name) => chunks.some((chunk) => chunk.name === name))
      ) {
        this.error(
          "The lazy texts or a startup chunk were not found. Update build/initial-texts.ts.",
        );
      }
    },
  };
}
