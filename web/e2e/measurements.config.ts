import { defineConfig } from "vitest/config";
import { SOURCES } from "./src/sources.js";

/**
 * Runs the benchmarks. They use the browser test setup, but report figures instead of asserting.
 */
export default defineConfig({
  ...SOURCES,
  test: {
    include: ["measurements/**/*.measure.ts"],
    globalSetup: ["src/shared-server.ts"],
    disableConsoleIntercept: true,
    hookTimeout: 120_000,
  },
});
