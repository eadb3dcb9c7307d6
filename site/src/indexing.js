// Decides what the search index contains.
import { miniSearch } from "./search.js";

/** These pages mention most topics, and would displace the pages that explain them. */
const NOT_SEARCHED = ["index.md", "project/changelog.md", "reference/schema.md"];

/** The first section of a page, above its subheadings, also counts as its summary. */
function extractField(section, field) {
  return field === "summary" && section.titles.length === 0 ? section.text : section[field];
}

/** Returns VitePress's options for its local search. */
export function indexing() {
  const _render = (text, env, md) =>
    NOT_SEARCHED.includes(env.relativePath) ? "" : md.render(text, env);
  // VitePress sends enumerable functions to the browser and evaluates them there, which the content
  // security policy forbids. The theme imports them instead.
  return Object.defineProperty({ _render }, "miniSearch", {
    value: { options: { ...miniSearch.options, extractField } },
  });
}
