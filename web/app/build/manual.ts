import { readFileSync } from "node:fs";
import { join } from "node:path";
import { micromark } from "micromark";
import { gfmTable, gfmTableHtml } from "micromark-extension-gfm-table";
import type { Plugin } from "vite";

const DOCS = join(import.meta.dirname, "../../../docs");

/** Publishes the user guide at `/manual/`, so that it matches the server and needs no internet access. */
export function manual(): Plugin {
  return {
    name: "kodama-manual",
    apply: "build",
    generateBundle() {
      const styles = readFileSync(join(import.meta.dirname, "manual.css"), "utf8");
      for (const [name, source] of manualPages().set("manual.css", styles)) {
        this.emitFile({ type: "asset", fileName: `manual/${name}`, source });
      }
    },
  };
}

/** Returns the HTML of each page in `docs/user` that the manual's index lists, by file name. */
export function manualPages(): Map<string, string> {
  const read = (path: string) => readFileSync(join(DOCS, path), "utf8");
  const pages = [...read("README.md").matchAll(/^\| \[(.+?)\]\(user\/([\w-]+)\.md\)/gm)];
  const contents = toHtml(pages.map(([, title, name]) => `- [${title}](${name}.md)`).join("\n"));
  return new Map(
    pages.map(([, title, name]) => [
      `${name}.html`,
      `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Kodama</title>
<link rel="icon" href="../icons/kodama.svg">
<link rel="stylesheet" href="manual.css">
<nav aria-label="User guide">${contents}</nav>
<main>${toHtml(read(`user/${name}.md`))}</main>
</html>`,
    ]),
  );
}

/** Links to other parts of the manual become text, and their images are omitted. */
function toHtml(markdown: string): string {
  return micromark(markdown, { extensions: [gfmTable()], htmlExtensions: [gfmTableHtml()] })
    .replace(/<a href="\.\.\/[^>]*>(.*?)<\/a>|<img [^>]*>/gs, "$1")
    .replace(/(<a href="[\w-]+)\.md/g, "$1.html")
    .replace(
      /<(h\d)>(.*?)<\/\1>/g,
      (_, tag, text) => `<${tag} id="${slug(text)}">${text}</${tag}>`,
    );
}

/** Returns the anchor that GitHub gives a heading. */
function slug(html: string): string {
  return html
    .toLowerCase()
    .replace(/<[^>]*>|&\w+;|[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}
