import { join } from "node:path";
import { defineConfig } from "vite";
import { checkBrowserSupport } from "../app/build/browsers/plugin.ts";
import { BUILD_TARGET } from "../app/build/browsers/versions.ts";
import { compressed } from "../app/build/compressed.ts";
import { texts } from "../app/build/texts/plugin.ts";

/** Builds into the web app's output folder, which the server serves. Build the web app first. */
export default defineConfig({
  base: "./",
  plugins: [texts("widget."), checkBrowserSupport(), compressed()],
  resolve: { conditions: ["@kodama/source", "module", "browser", "development|production"] },
  build: {
    target: BUILD_TARGET,
    outDir: "../app/dist/embed",
    emptyOutDir: true,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: {
        client: join(import.meta.dirname, "src/client.ts"),
        widget: join(import.meta.dirname, "src/widget.ts"),
        room: join(import.meta.dirname, "room.html"),
      },
      // Host pages refer to these files by name, so the names have no hash.
      output: { entryFileNames: "[name].js", assetFileNames: "[name][extname]" },
      preserveEntrySignatures: "strict",
    },
  },
});
