/** Vite's `resolve` option that builds the client from its sources. */
export const FROM_SOURCES = {
  conditions: ["@kodama/source", "module", "browser", "development|production"],
};
