// Derives the sidebar from the manual's index.
import { CONTENTS } from "./contents.js";
import { pageUrl, read, SOURCES } from "./pages.js";

const JAPANESE = "docs/ja/";

export function sidebar() {
  const originals = CONTENTS.filter(({ source }) => !source.startsWith(JAPANESE));
  const root = { items: [] };
  for (const { title, source, headings } of [...originals, ...translations()]) {
    const text = title.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
    headings.reduce(group, root).items.push({ text, link: `/${pageUrl(source)}` });
  }
  return root.items;
}

function group({ items }, text) {
  if (items.at(-1)?.text !== text) {
    items.push({ text, collapsed: true, items: [] });
  }
  return items.at(-1);
}

/** Lists the Japanese pages by their own titles, in the order of their originals. */
function translations() {
  const position = (translation) =>
    CONTENTS.findIndex(
      ({ source }) => `ja/${pageUrl(source)}`.replace("project/", "") === pageUrl(translation),
    );
  return SOURCES.filter((source) => source.startsWith(JAPANESE))
    .sort((a, b) => position(a) - position(b))
    .map((source) => ({ title: /^# (.*)/m.exec(read(source))[1], source, headings: ["日本語"] }));
}
