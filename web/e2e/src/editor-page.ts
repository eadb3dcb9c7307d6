import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import tailwindcss from "@tailwindcss/vite";
import { build } from "vite";
import { directImports } from "../../build/entries.ts";
import { FROM_SOURCES } from "../../build/sources.ts";
import { texts } from "../../build/texts/plugin.ts";

const ROOT = join(import.meta.dirname, "../../packages/chat/test/rules");
const HTML = `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="page.css">
<body><script src="page.js"></script>`;

/**
 * Bundles the editor with the properties of its rules, and returns the page's `file:` URL. The global
 * `rules` has the exports of `page.ts`.
 */
export async function buildEditorPage(): Promise<string> {
  const outDir = await mkdtemp(join(tmpdir(), "editor-"));
  await build({
    configFile: false,
    root: ROOT,
    logLevel: "error",
    plugins: [directImports(), tailwindcss(), texts(() => false)],
    resolve: FROM_SOURCES,
    define: { "process.env.NODE_ENV": '"production"' },
    build: {
      outDir,
      minify: false,
      // A `file:` page cannot load modules.
      lib: {
        entry: "page.ts",
        formats: ["iife"],
        name: "rules",
        fileName: () => "page.js",
        cssFileName: "page",
      },
    },
  });
  const page = join(outDir, "index.html");
  await writeFile(page, HTML);
  return pathToFileURL(page).href;
}
