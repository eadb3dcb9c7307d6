import type { Plugin } from "vite";

/** Replaces the random React keys in Lucide's icons, which do not compress, with indexes. */
export function shortIconKeys(): Plugin {
  return {
    name: "kodama-icon-keys",
    apply: "build",
    transform: {
      filter: { id: /\/lucide-react\/.*\/icons\// },
      handler(code) {
        let index = 0;
        return { code: code.replace(/\bkey: "\w+"/g, () => `key: "${index++}"`), map: null };
      },
    },
  };
}
