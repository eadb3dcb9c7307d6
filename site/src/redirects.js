// Generates a page for each former address. Pages work on any static host, unlike HTTP redirects.
import { posix } from "node:path";
import { pageUrl, read, SOURCES } from "./pages.js";

/** Returns the HTML of each redirect, by its path in the site. */
export function redirects(base) {
  const moves = Object.entries(JSON.parse(read("docs/redirects.json")));
  const url = (link) => base + link.replace(/^[^#]*/, (path) => pageUrl(`docs/${path}`));

  function page(from, to) {
    const sections = moves
      .filter(([link]) => link.startsWith(`${from}#`))
      .map(([link, target]) => `<a id="${link.split("#")[1]}" href="${url(target)}" hidden></a>`);
    return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>Kodama manual</title>
<script src="${base}redirect.js" defer></script>
<a href="${url(to)}">This page has moved.</a>${sections.join("")}
</html>
`;
  }

  const removed = moves.filter(([from]) => !from.includes("#"));
  const current = SOURCES.filter((source) => source.startsWith("docs/user/")).map((source) => {
    const path = source.slice("docs/".length);
    return [path, path];
  });
  // Release 0.4.0 served the user guide at the root.
  const userGuide = [...current, ...removed].filter(([from]) => from.startsWith("user/"));
  return new Map([
    ...removed.map(([from, to]) => [pageUrl(`docs/${from}`), page(from, to)]),
    ...userGuide.map(([from, to]) => [`${posix.basename(from, ".md")}.html`, page(from, to)]),
  ]);
}
