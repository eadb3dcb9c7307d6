import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

/** The startup chunks. `signin` is the sign-in page. */
const INITIAL_CHUNKS = ["index", "early", "shared", "chat", "signin"];

/**
 * Fails the build if a startup chunk uses a lazily loaded translation from `enLazy.ts`, or if the
 * chat chunk imports the sign-in chunk.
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
      for (const { name, code, imports } of chunks.filter((chunk) =>
        INITIAL_CHUNKS.includes(chunk.name),
      )) {
        const used = lazyKeys.filter((key) => new RegExp(`["'\`]${key}["'\`]`).test(code));
        if (used.length > 0) {
          this.error(`${name} begins the page, and these texts come later: ${used.join(", ")}`);
        }
        if (name === "chat" && imports.some((file) => file.includes("/signin-"))) {
          this.error("the chat loads the way in: `early.ts` has what both use");
        }
      }
      if (lazyKeys.length === 0 || chunks.length < INITIAL_CHUNKS.length) {
        this.error("there is nothing to compare");
      }
    },
  };
}
