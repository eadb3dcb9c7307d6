// The code that only formatted text needs. `loadParser` loads it on demand.

export { flatten } from "./flatten";
export { parseMarkdown } from "./parser";
export { renderBlock } from "./RichBlock";
export { tokenize } from "./tokenize";
export { findMentions, unknownUsernames } from "./usernames";
