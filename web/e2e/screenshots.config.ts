import { defineConfig } from "vitest/config";
import { SOURCES } from "./src/sources.js";

/** Takes the pictures of `docs/screenshots/`: the same machinery, but no tests. */
export default defineConfig({
  ...SOURCES,
  test: { include: ["screenshots/**/*.shots.ts"], hookTimeout: 120_000 },
});
