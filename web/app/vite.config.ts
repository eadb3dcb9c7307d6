import tailwindcss from "@tailwindcss/vite";
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { compressed } from "./build/compressed.ts";
import { early } from "./build/early.ts";
import { emoji } from "./build/emoji.ts";
import { checkInitialTexts } from "./build/initial-texts.ts";
import { selectors } from "./build/selectors.ts";
import { shellPrecache } from "./build/shell-precache.ts";

/** The server that the dev server passes API and WebSocket calls on to. */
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
  // The SDK is built from its source, so that one build sees both.
  resolve: { conditions: ["@kodama/source", "module", "browser", "development|production"] },
  // Scripts and styles find each other wherever the server is; the page is told by the server.
  experimental: {
    renderBuiltUrl: (_name, { hostType }) => (hostType === "html" ? undefined : { relative: true }),
  },
  build: {
    target: "es2022",
    // A `data:` URL would need the CSP to allow one; every asset is a file.
    assetsInlineLimit: 0,
    // The polyfill is an inline script in effect; every supported browser preloads modules itself.
    modulePreload: { polyfill: false },
    reportCompressedSize: true,
  },
  server: {
    proxy: {
      "/api": backend,
      "/health": backend,
      "/ws": { target: backend, ws: true },
    },
  },
});
