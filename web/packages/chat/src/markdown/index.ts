export { Markdown, MentionContext } from "./Markdown";
export { withoutMarkers } from "./markers";
export { loadParser, parseWithSource, plainTextTest, useParser } from "./parse";
export { sources } from "./sources";
export type { Block, Inline, Marks, ParsedText, Range } from "./tree";
