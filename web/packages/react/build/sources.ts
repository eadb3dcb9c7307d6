import { join } from "node:path";

/** The prefix with which the web app imports this package's modules. The package does not export them. */
export const INTERNAL = "@kodama/react/internal";
export const SOURCE = join(import.meta.dirname, "../src");

/** Vite's `resolve` option that builds the client and this package from their sources. */
export const FROM_SOURCES = {
  conditions: ["@kodama/source", "module", "browser", "development|production"],
  alias: { [INTERNAL]: SOURCE },
};
