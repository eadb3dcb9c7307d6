import { join } from "node:path";
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { checkBrowserSupport } from "../build/browsers/plugin.ts";
import { BUILD_TARGET } from "../build/browsers/versions.ts";
import { compressed } from "../build/compressed.ts";
import { FROM_SOURCES } from "../build/sources.ts";

/** Builds into the web app's output folder, which the server serves. Build `@kodama/react` and the web app first. */
export default defineConfig({
  base: "./",
  plugins: [react(), checkBrowserSupport(), compressed()],
  resolve: FROM_SOURCES,
  build: {
    target: BUILD_TARGET,
    outDir: "../app/dist/embed",
    emptyOutDir: true,
    assetsInlineLimit: 0,
    reportCompressedSize: false,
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
