// Reads the manual's index, docs/README.md.
import { INDEX, read, resolveLink } from "./pages.js";

/** One entry for each listed page: its `title`, its `source`, and the `headings` above it. */
export const CONTENTS = [];

let headings = [];
for (const line of read(INDEX).split("\n")) {
  const [, level, heading] = /^(###?) (.*)/.exec(line) ?? [];
  if (heading) {
    headings = level === "##" ? [heading] : [headings[0], heading];
  }
  const [, title, path] = /^- \[(.+?)]\(([^)#]+\.md)\)/.exec(line) ?? [];
  if (path) {
    CONTENTS.push({ title, source: resolveLink(INDEX, path), headings });
  }
}
