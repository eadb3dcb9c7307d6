import { createHash } from "node:crypto";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { defineConfig } from "vitepress";
import { indexing } from "../src/indexing.js";
import { downloads } from "../src/links.js";
import { markdown } from "../src/markdown.js";
import { OUTPUT, ROOT, STAGE, sitePath } from "../src/pages.js";
import { redirects } from "../src/redirects.js";
import { sidebar } from "../src/sidebar.js";

/** The server replaces the default with the path at which it serves the site. See `Manual.java`. */
const base = process.env.MANUAL_BASE ?? "/__manual_base__/";

function write(path, content) {
  mkdirSync(dirname(join(OUTPUT, path)), { recursive: true });
  writeFileSync(join(OUTPUT, path), content);
}

/** The content security policy allows no inline scripts. */
function moveScriptsToFiles(html) {
  return html.replace(/<script id="[^"]*">(.*?)<\/script>/gs, (_, code) => {
    const path = `assets/inline.${createHash("sha256").update(code).digest("hex").slice(0, 8)}.js`;
    write(path, code);
    return `<script src="${base}${path}"></script>`;
  });
}

/** A table with five or more columns needs the space of the page's outline. */
function widenForTables({ relativePath, frontmatter }) {
  frontmatter.aside = !/^(\| ?:?-+:? ?){5}/m.test(readFileSync(join(STAGE, relativePath), "utf8"));
}

export default defineConfig({
  title: "Kodama manual",
  description: "Use, install, administer and develop with the Kodama chat server.",
  base,
  srcDir: STAGE,
  outDir: OUTPUT,
  head: [["link", { rel: "icon", href: `${base}kodama.svg` }]],
  markdown,
  metaChunk: true,
  ignoreDeadLinks: "localhostLinks",
  // Disabling transitions would insert an inline style sheet.
  appearance: { disableTransition: false },
  themeConfig: {
    logo: "/kodama.svg",
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: "local", options: indexing() },
  },
  // The search index is one large chunk, which loads when the search opens.
  vite: { build: { chunkSizeWarningLimit: 4000 } },
  transformPageData: widenForTables,
  transformHtml: moveScriptsToFiles,
  buildEnd() {
    for (const [path, html] of redirects(base)) {
      write(path, html);
    }
    for (const source of downloads) {
      cpSync(join(ROOT, source), join(OUTPUT, sitePath(source)));
    }
  },
});
