import { defineConfig } from "@playwright/test";
import { COMMON } from "./playwright.config.js";

/** Takes the screenshots in `docs/screenshots/`, using the browser test setup. */
export default defineConfig(COMMON, { testDir: "screenshots", testMatch: "*.shots.ts" });
