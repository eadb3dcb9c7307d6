import { createHash } from "node:crypto";
import type { Plugin } from "vite";
import { CATALOG_DIRECTORY, RTL_TAGS, TAGS, tagsByPrefix, textsOf } from "./catalogs.ts";
import { writeKeyTypes } from "./key-types.ts";
import { APP_PARTS, findUsage } from "./usage.ts";

const MODULE_ID = "virtual:texts";
const json = JSON.stringify;
const LANGUAGE_EXPORTS = `export const TAGS_BY_PREFIX = ${json(tagsByPrefix())};
export const RTL_TAGS = ${json(RTL_TAGS)};
export const UNREACHABLE = ${json(Object.fromEntries(TAGS.map((tag) => [tag, textsOf(tag)["error.unreachable"]])))};`;

/**
 * Provides `virtual:texts` with one module per language, which has the selected keys. Serves
 * `@kodama/react`, the service worker, tests and the development server.
 *
 * @param isLazy moves keys to a second module, the part `lazy`
 */
export function texts(
  isSelected = (_key: string) => true,
  isLazy?: (key: string) => boolean,
): Plugin {
  return {
    name: "kodama-texts",
    configResolved: writeKeyTypes,
    watchChange: (file) => (file.startsWith(CATALOG_DIRECTORY) ? writeKeyTypes() : undefined),
    resolveId: (id) => (id.startsWith(MODULE_ID) ? `\0${id}` : undefined),
    load(id) {
      const [module, tag, part] = id.split("/");
      if (module !== `\0${MODULE_ID}`) {
        return undefined;
      }
      if (tag === undefined) {
        const names = isLazy ? [...TAGS, ...TAGS.map((tag) => `${tag}/lazy`)] : TAGS;
        const loaders = names.map((name) => `"${name}": () => import("${MODULE_ID}/${name}")`);
        return `${LANGUAGE_EXPORTS} const loaders = {${loaders}};
          export const importTexts = (tag, part) => (loaders[tag + "/" + part] ?? loaders[tag])();`;
      }
      this.addWatchFile(`${CATALOG_DIRECTORY}/${tag.startsWith("en") ? "en" : tag}.json`);
      const entries = Object.entries(textsOf(tag)).filter(
        ([key]) => isSelected(key) && (isLazy?.(key) ?? false) === (part === "lazy"),
      );
      return `export default ${json(Object.fromEntries(entries))};`;
    },
  };
}

/**
 * Overrides `virtual:texts` in the app's build with one file per language and part. The files share
 * one hash, so that the app can compute their names.
 */
export function textChunks(entry: string): Plugin {
  let hash = "";
  return {
    name: "kodama-text-chunks",
    apply: "build",
    enforce: "pre",
    buildStart() {
      const usage = findUsage(entry, Object.keys(textsOf("en")));
      const files = TAGS.flatMap((tag) => {
        const all = Object.entries(textsOf(tag));
        return APP_PARTS.map((part) => {
          const used = Object.fromEntries(all.filter(([key]) => usage.get(key) === part));
          return [`${tag}-${part}`, `export default ${json(used)};`] as const;
        });
      });
      hash = createHash("sha256").update(json(files)).digest("hex").slice(0, 8);
      for (const [name, source] of files) {
        this.emitFile({ type: "asset", fileName: `assets/texts-${name}-${hash}.js`, source });
      }
    },
    load: (id) =>
      id === `\0${MODULE_ID}`
        ? `${LANGUAGE_EXPORTS} export const importTexts = (tag, part) =>
            import(/* @vite-ignore */ \`./texts-\${tag}-\${part}-${hash}.js\`);`
        : undefined,
  };
}
