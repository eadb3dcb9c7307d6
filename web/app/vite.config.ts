import tailwindcss from "@tailwindcss/vite";
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { compressed } from "./build/compressed.ts";
import { early } from "./build/early.ts";
import { emoji } from "./build/emoji.ts";
import { checkInitialTexts } from "./build/initial-texts.ts";
import { selectors } from "./build/selectors.ts";
import { shellPrecache } from "./build/shell-precache.ts";

/** The backend to which the dev server proxies API and WebSocket requests. */
const backend = process.env["KODAMA_URL"] ?? "http://127.0.0.1:8080";

export default defineConfig({
  base: "/",
  plugins: [
    react(),
    tailwindcss(),
    emoji(),
    early(),
    checkInitialTexts(),
    selectors(),
    shellPrecache(),
    compressed(),
  ],
  // Builds the SDK from source, so that one build covers the app and the SDK.
  resolve: { conditions: ["@kodama/source", "module", "browser", "development|production"] },
  // Scripts and styles use relative URLs, so they work under any base path. The server adjusts the
  // URLs in the HTML.
  experimental: {
    renderBuiltUrl: (_name, { hostType }) => (hostType === "html" ? undefined : { relative: true }),
  },
  build: {
    target: "es2022",
    // Emit every asset as a file, because the CSP does not allow `data:` URLs.
    assetsInlineLimit: 0,
    // The polyfill is effectively an inline script, and every supported browser has native module
    // preloading.
    modulePreload: { polyfill: false },
    reportCompressedSize: true,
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
