// Decides what the search index contains.
import { CONTENTS } from "./contents.js";
import { pageUrl } from "./pages.js";
import { miniSearch } from "./search.js";

/** These pages mention most topics, and would displace the pages that explain them. */
const NOT_SEARCHED = ["index.md", "project/changelog.md", "reference/schema.md"];

/** Returns VitePress's options for its local search. */
export function indexing(base) {
  const summaries = new Map(CONTENTS.map((page) => [base + pageUrl(page.source), page.summary]));

  /** The first section of a page also gets the page's summary from the index. */
  function extractField(section, field) {
    const isSummary = field === "summary" && section.titles.length === 0;
    return isSummary ? summaries.get(section.id.split("#")[0]) : section[field];
  }

  const _render = (text, env, md) =>
    NOT_SEARCHED.includes(env.relativePath) ? "" : md.render(text, env);
  // VitePress sends enumerable functions to the browser and evaluates them there, which the content
  // security policy forbids. The theme imports them instead.
  return Object.defineProperty({ _render }, "miniSearch", {
    value: { options: { ...miniSearch.options, extractField } },
  });
}
