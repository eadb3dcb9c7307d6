import { defineConfig } from "@playwright/test";
import { COMMON } from "./playwright.config.js";

/** Runs the benchmarks. They use the browser test setup, but report figures instead of asserting. */
export default defineConfig(COMMON, {
  testDir: "measurements",
  testMatch: "*.measure.ts",
  globalSetup: "./src/shared-server.ts",
});
