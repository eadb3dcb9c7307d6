import { defineConfig } from "vitest/config";
import { SOURCES } from "./src/sources.js";

/** Takes the screenshots in `docs/screenshots/`, using the browser test setup. */
export default defineConfig({
  ...SOURCES,
  test: { include: ["screenshots/**/*.shots.ts"], hookTimeout: 120_000 },
});
