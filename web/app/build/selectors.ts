import type { Plugin } from "vite";

/** `:where(.a>:not(:last-child))`, as Tailwind writes what stands between the children of an element. */
const NESTED = /:where\((\.[^\s>()]+)>(:not\(:last-child\))\)/g;

/**
 * Writes rules about children so that browsers try them on those children alone. Else each element that
 * comes onto the page is tried against each of them, which takes as long as all other rules together.
 */
export function optimizeSelectors(css: string): string {
  return css.replace(NESTED, ":where($1)>:where($2)");
}

export function selectors(): Plugin {
  return {
    name: "kodama-selectors",
    apply: "build",
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === "asset" && file.fileName.endsWith(".css")) {
          file.source = optimizeSelectors(String(file.source));
        }
      }
    },
  };
}
