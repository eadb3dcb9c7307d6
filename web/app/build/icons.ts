import type { Plugin } from "vite";

/**
 * Shrinks Lucide's icons. Each shape has a random React key, which does not compress, and each icon
 * has names for CSS classes that the app does not use.
 */
export function icons(): Plugin {
  return {
    name: "kodama-icons",
    apply: "build",
    transform: {
      filter: { id: /lucide-react.dist.esm.icons./ },
      handler: (code) => ({
        code: code.replace(
          /\b(?:(?:key|name): "[\w-]+"|aliases: \[[^\]]*\]),?|^__iconData\.node;/gm,
          "",
        ),
        map: null,
      }),
    },
  };
}
