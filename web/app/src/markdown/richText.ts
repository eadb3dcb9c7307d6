// The code that only formatted text needs. `loadParser` loads it on demand.
export { parseMarkdown } from "./parser";
export { renderBlock } from "./RichBlock";
export { tokenize } from "./tokenize";
