import { defineConfig } from "@playwright/test";
import { TIMEOUT_MS } from "./src/chromium.js";
import { SLOW_SEED } from "./src/slow-mode.js";

/** The options of the tests, the benchmarks and the screenshots. The timeouts only end what hangs. */
export const COMMON = defineConfig({
  tsconfig: "tsconfig.json",
  outputDir: "target/traces",
  workers: 1,
  retries: 0,
  timeout: SLOW_SEED ? 600_000 : 300_000,
  expect: { timeout: TIMEOUT_MS },
  reporter: "list",
  use: { actionTimeout: TIMEOUT_MS, navigationTimeout: TIMEOUT_MS },
});

const CALLS = "call-*.test.ts";

export default defineConfig(COMMON, {
  testDir: "test",
  forbidOnly: true,
  globalSetup: ["./src/temporary-directory.ts", "./src/shared-server.ts"],
  reporter: [
    ["list"],
    ["junit", { outputFile: "target/surefire-reports/TEST-browser.xml", omitTags: true }],
  ],
  use: {
    // Snapshots of the DOM and the network cost CPU time in each test that passes.
    trace: { mode: "retain-on-failure", screenshots: false, snapshots: SLOW_SEED !== undefined },
  },
  projects: [
    // Media uses CPU time for as long as a test runs, so two calls would slow each other down.
    { name: "calls", testMatch: CALLS, workers: 1 },
    // Vitest runs the model, which imports the app's sources and needs no browser.
    { name: "browser", testIgnore: [CALLS, "model.test.ts"] },
  ],
});
