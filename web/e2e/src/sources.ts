import { join } from "node:path";
import { FROM_SOURCES } from "../../packages/react/build/sources.ts";

/** Vite options that resolve this repository's packages to their sources, also from outside `web/`. */
export const SOURCES = {
  resolve: {
    conditions: ["@kodama/source"],
    alias: {
      ...FROM_SOURCES.alias,
      "@kodama/client": join(import.meta.dirname, "../../packages/client/src/index.ts"),
    },
  },
  ssr: { resolve: { conditions: ["@kodama/source"] } },
};
