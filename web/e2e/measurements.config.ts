import { defineConfig } from "vitest/config";
import { SOURCES } from "./src/sources.js";

/** Figures, for people to read: the same machinery, but nothing that fails. */
export default defineConfig({
  ...SOURCES,
  test: {
    include: ["measurements/**/*.measure.ts"],
    globalSetup: ["src/shared-server.ts"],
    disableConsoleIntercept: true,
    hookTimeout: 120_000,
  },
});
