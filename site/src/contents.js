// Reads the manual's index, docs/README.md.
import { INDEX, read, resolveLink } from "./pages.js";

/**
 * One entry for each page in the first column of a table: its `title`, its `source`, the `summary`
 * from the second column, and the `headings` above the table.
 */
export const CONTENTS = [];

let headings = [];
for (const line of read(INDEX).split("\n")) {
  const [, level, heading] = /^(###?) (.*)/.exec(line) ?? [];
  if (heading) {
    headings = level === "##" ? [heading] : [headings[0], heading];
  }
  const [, pages = "", summary] = /^\|([^|]*)\|([^|]*)/.exec(line) ?? [];
  for (const [, title, path] of pages.matchAll(/\[(.+?)]\(([^)#]+\.md)\)/g)) {
    const source = resolveLink(INDEX, path);
    CONTENTS.push({ title, source, summary: summary.replace(/]\(.*?\)/g, ""), headings });
  }
}
