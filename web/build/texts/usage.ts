import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { entryFile, withDirectImports } from "../entries.ts";

/** The app's text chunks. Code can use the texts of its own part and of the earlier ones. */
export const APP_PARTS = ["initial", "lazy", "admin"] as const;
export type AppPart = (typeof APP_PARTS)[number];

const STATIC_IMPORT = /(?<=^|;)(?:import|export) (?!type )(?:[^;"]*? from )?"([^"]+)";/gm;
const DYNAMIC_IMPORT =
  /(?:(\w+)\(\s*\(\) =>\s*)?(?<!typeof )\bimport\("([^"]+)"\)(,\s*\{\s*lazyTexts)?/g;
/** The functions of `ui/lazy.ts` that load texts together with a module. */
const LOADERS: Readonly<Record<string, AppPart>> = {
  lazyComponent: "lazy",
  withTexts: "lazy",
  withAdminTexts: "admin",
};

/**
 * Maps each key to the first part whose code uses it. A template such as `role.${role}` uses every
 * key that it can produce. Unused keys are absent.
 */
export function findUsage(entry: string, keys: readonly string[]): Map<string, AppPart> {
  const known = new Set(keys);
  const usage = new Map<string, AppPart>();
  for (const [part, code] of modulesInLoadOrder(entry)) {
    const add = (key: string) => usage.set(key, usage.get(key) ?? part);
    for (const [, key = ""] of code.matchAll(/"([\w.-]+)"/g)) {
      if (known.has(key)) {
        add(key);
      }
    }
    for (const [, template = ""] of code.matchAll(/`(\w+\.[\w.-]*\$\{[^`]*)`/g)) {
      const fixed = template.split(/\$\{.*?\}/s).map((text) => text.replace(/\W/g, "\\$&"));
      const pattern = new RegExp(`^${fixed.join(".+")}$`);
      for (const key of keys.filter((key) => pattern.test(key))) {
        add(key);
      }
    }
  }
  return usage;
}

/** Follows the imports from the entry point. A module is in its importer's part by default. */
function* modulesInLoadOrder(entry: string): Generator<[AppPart, string]> {
  const queues: Record<AppPart, string[]> = {
    initial: [entry],
    lazy: [],
    admin: [],
  };
  const seen = new Set<string>();
  for (const part of APP_PARTS) {
    for (const path of queues[part]) {
      const file = [".ts", ".tsx"].map((end) => path + end).find(existsSync);
      if (file === undefined || seen.has(file)) {
        continue;
      }
      seen.add(file);
      const code = withDirectImports(readFileSync(file, "utf8"));
      yield [part, code];
      for (const [, target = ""] of code.matchAll(STATIC_IMPORT)) {
        queues[part].push(pathOf(file, target));
      }
      // The early script only prefetches modules.
      const imports = file.endsWith("/early.ts") ? [] : code.matchAll(DYNAMIC_IMPORT);
      for (const [, loader = "", target = "", withoutTexts] of imports) {
        const next = part === "admin" || withoutTexts ? part : (LOADERS[loader] ?? part);
        queues[next].push(pathOf(file, target));
      }
    }
  }
}

/** Returns the path of an import without its extension. That of a library does not exist. */
function pathOf(importer: string, specifier: string): string {
  return (entryFile(specifier) ?? resolve(dirname(importer), specifier)).replace(/\.[jt]sx?$/, "");
}
