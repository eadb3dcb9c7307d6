import { DISABLED_CONSTRUCTS } from "@kodama/chat/markdown/disabledConstructs";
import type { Plugin } from "vite";

const IMPORT = /import \{([^}]+)\} from 'micromark-core-commonmark'/;

/**
 * Replaces each disabled construct in micromark's defaults with only its name, by which micromark
 * skips it. That halves the code of the constructs.
 */
export function withoutDisabledConstructs(): Plugin {
  return {
    name: "kodama-micromark",
    apply: "build",
    transform: {
      filter: { id: /\/micromark\/lib\/constructs\.js$/ },
      handler: (code) => ({
        map: null,
        code: code.replace(IMPORT, (statement, names: string) => {
          const used = names.match(/\w+/g)?.filter((name) => !DISABLED_CONSTRUCTS.includes(name));
          const skipped = DISABLED_CONSTRUCTS.map((name) => `${name} = { name: "${name}" }`);
          return `${statement.replace(names, `${used}`)}; const ${skipped}`;
        }),
      }),
    },
  };
}
