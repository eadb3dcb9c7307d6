import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

/**
 * Shrinks Lucide's icons. Each shape has a random React key, which does not compress, and each icon
 * has names for CSS classes that the app uses only to mirror some icons.
 */
export function icons(): Plugin {
  const css = readFileSync(new URL("../src/languages.css", import.meta.url), "utf8");
  const mirrored = Array.from(css.matchAll(/\.lucide-([\w-]+)/g), ([, name]) => `name: "${name}",`);
  return {
    name: "kodama-icons",
    apply: "build",
    transform: {
      filter: { id: /lucide-react.dist.esm.icons./ },
      handler: (code) => ({
        code: code.replace(
          /\b(?:(?:key|name): "[\w-]+"|aliases: \[[^\]]*\]),?|^__iconData\.node;/gm,
          (text) => (mirrored.includes(text) ? text : ""),
        ),
        map: null,
      }),
    },
  };
}
