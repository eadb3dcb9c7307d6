import tailwindcss from "@tailwindcss/vite";
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { checkBrowserSupport } from "../build/browsers/plugin.ts";
import { BUILD_TARGET } from "../build/browsers/versions.ts";
import { compressed } from "../build/compressed.ts";
import { emoji } from "../build/emoji.ts";
import { directImports } from "../build/entries.ts";
import { withoutDisabledConstructs } from "../build/micromark.ts";
import { selectors } from "../build/selectors.ts";
import { FROM_SOURCES } from "../build/sources.ts";
import { textChunks, texts } from "../build/texts/plugin.ts";
import { APP_ENTRY, early } from "./build/early.ts";
import { shellPrecache } from "./build/shell-precache.ts";

/** The backend to which the dev server proxies API and WebSocket requests. */
const backend = process.env["KODAMA_URL"] ?? "http://127.0.0.1:8080";

export default defineConfig({
  base: "/",
  plugins: [
    directImports(),
    react(),
    tailwindcss(),
    emoji(),
    withoutDisabledConstructs(),
    early(),
    texts(),
    textChunks(APP_ENTRY),
    selectors(),
    checkBrowserSupport(),
    shellPrecache([
      directImports(),
      checkBrowserSupport("service-worker/tsconfig.json"),
      texts((key) => key.startsWith("serviceWorker.")),
    ]),
    compressed(),
  ],
  resolve: FROM_SOURCES,
  // Scripts and styles use relative URLs, so they work under any base path. The server adjusts the
  // URLs in the HTML.
  experimental: {
    renderBuiltUrl: (_name, { hostType }) => (hostType === "html" ? undefined : { relative: true }),
  },
  build: {
    target: BUILD_TARGET,
    // Emit every asset as a file, because the CSP does not allow `data:` URLs.
    assetsInlineLimit: 0,
    // The polyfill is effectively an inline script, and every supported browser has native module
    // preloading.
    modulePreload: { polyfill: false },
    reportCompressedSize: true,
    // The browser tests check the compressed size of the initial scripts.
    chunkSizeWarningLimit: 750,
  },
  server: {
    proxy: {
      "/api": backend,
      "/health": backend,
      "/oauth/": backend,
      "/.well-known/": backend,
      "/slack/": { target: backend, ws: true },
      "/ws": { target: backend, ws: true },
    },
  },
});
