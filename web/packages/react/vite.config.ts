import { join } from "node:path";
import tailwindcss from "@tailwindcss/vite";
import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { checkBrowserSupport } from "../../build/browsers/plugin.ts";
import { BUILD_TARGET } from "../../build/browsers/versions.ts";
import { emoji } from "../../build/emoji.ts";
import { directImports } from "../../build/entries.ts";
import { withoutDisabledConstructs } from "../../build/micromark.ts";
import { FROM_SOURCES } from "../../build/sources.ts";
import { textsOf } from "../../build/texts/catalogs.ts";
import { texts } from "../../build/texts/plugin.ts";
import { findUsage } from "../../build/texts/usage.ts";
import { CHUNK_GROUPS } from "./build/chunks.ts";
import { scopedStyles } from "./build/scope.ts";
import manifest from "./package.json" with { type: "json" };

const entry = join(import.meta.dirname, "src/index");
const usedTexts = findUsage(entry, Object.keys(textsOf("en")));
/** Texts that shared tables name, but no conversation shows: the app's shortcuts, and account errors. */
const APP_TEXTS =
  /^(serviceWorker|keys|list\.keys)\.|^error\.(account|already|common|identity|invite|last|only|passkey|registration|second|setup|sync|username|wrong)/;
/**
 * Radix stays outside, so that a host with the same version shares its focus traps and layers. All
 * else is bundled, including the client, whose version then always matches.
 */
const external = [...Object.keys(manifest.dependencies), "react", "react-dom"];

export default defineConfig({
  base: "./",
  experimental: {
    // Next.js turns the inner URL into a path, and `import.meta.url` into a file URL.
    renderBuiltUrl: (file, { hostType }) =>
      hostType === "js"
        ? { runtime: `new URL(new URL("./${file}", import.meta.url), location.href).href` }
        : { relative: true },
  },
  plugins: [
    directImports(),
    react(),
    tailwindcss(),
    emoji(),
    withoutDisabledConstructs(),
    texts(
      (key) => usedTexts.has(key),
      (key) => usedTexts.get(key) !== "initial" || APP_TEXTS.test(key),
    ),
    scopedStyles(),
    checkBrowserSupport(),
  ],
  resolve: FROM_SOURCES,
  build: {
    target: BUILD_TARGET,
    lib: { entry: { index: "src/index.ts", styles: "src/styles.css" }, formats: ["es"] },
    license: { fileName: "THIRD-PARTY-LICENSES.md" },
    cssCodeSplit: true,
    cssMinify: true,
    reportCompressedSize: false,
    rolldownOptions: {
      external: (id) => external.some((name) => id === name || id.startsWith(`${name}/`)),
      output: {
        // The host's bundler adds its own hashes, and each name appears in its loading code.
        chunkFileNames: "[name].js",
        codeSplitting: { groups: CHUNK_GROUPS },
        // Marks the entry as client code for React Server Components.
        postBanner: ({ isEntry }) => (isEntry ? '"use client";' : ""),
      },
    },
  },
});
