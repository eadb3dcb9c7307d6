// The code that only formatted text needs. `loadParser` loads it on demand.

export { flatten } from "./flatten";
export { safeHref } from "./links";
export { parseMarkdown } from "./parser";
export { renderBlock, Table } from "./RichBlock";
export { tokenize } from "./tokenize";
export { findMentions, unknownUsernames } from "./usernames";
