import { join } from "node:path";

/** Vite options that resolve this repository's packages to their sources, also from outside `web/`. */
export const SOURCES = {
  resolve: {
    conditions: ["@kodama/source"],
    alias: {
      "@kodama/client": join(import.meta.dirname, "../../packages/client/src/index.ts"),
    },
  },
  ssr: { resolve: { conditions: ["@kodama/source"] } },
};
