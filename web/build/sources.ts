import { join } from "node:path";

/** Vite's `resolve` option that builds the client from its sources. */
export const FROM_SOURCES = {
  conditions: ["@kodama/source", "module", "browser", "development|production"],
};

/** Vite's options that do the same for a test in Node.js, also for its imports from outside `web/`. */
export const TEST_FROM_SOURCES = {
  resolve: {
    conditions: ["@kodama/source"],
    alias: { "@kodama/client": join(import.meta.dirname, "../packages/client/src/index.ts") },
  },
  ssr: { resolve: { conditions: ["@kodama/source"] } },
};
