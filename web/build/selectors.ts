import type { Plugin } from "vite";

/**
 * Matches `:where(.a>:not(:last-child))`, which Tailwind emits for spacing and dividers between
 * children.
 */
const NESTED = /:where\((\.[^\s>()]+)>(:not\(:last-child\))\)/g;

/**
 * Rewrites child selectors so that browsers test them only against those children. Otherwise every
 * new element is tested against each of them, which takes as long as all other rules combined.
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
