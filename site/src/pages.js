// Selects the repository's Markdown files that the site publishes, and gives each its address.
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const INDEX = "docs/README.md";

/** VitePress reads a copy of the pages from here. */
export const STAGE = join(ROOT, "site/target/pages");
export const OUTPUT = join(ROOT, "site/target/dist");

export const read = (source) => readFileSync(join(ROOT, source), "utf8");

/** Returns the repository path that a relative link in a source file refers to. */
export const resolveLink = (source, path) => posix.join(posix.dirname(source), path);

/** Returns a file's path in the site: `docs/` is the root, and other files are below `project/`. */
export function sitePath(source) {
  const path = source.startsWith("docs/") ? source.slice("docs/".length) : `project/${source}`;
  return path.replace(/(^|\/)README\.md$/, "$1index.md").toLowerCase();
}

/** Returns a page's URL, relative to the site's root. */
export const pageUrl = (source) =>
  sitePath(source)
    .replace(/(^|\/)index\.md$/, "$1")
    .replace(/\.md$/, ".html");

const docs = readdirSync(join(ROOT, "docs"), { recursive: true }).map((path) => `docs/${path}`);
const indexed = [...read(INDEX).matchAll(/]\((\.\.\/[^)#]+)/g)].map(([, path]) =>
  resolveLink(INDEX, path),
);

/** The repository paths of the pages: `docs/`, the top level, and what the index links to. */
export const SOURCES = [...new Set([...docs, ...readdirSync(ROOT), ...indexed])]
  .filter((path) => path.endsWith(".md"))
  .sort();
