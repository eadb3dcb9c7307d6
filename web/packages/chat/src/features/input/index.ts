export { codePoints, hasEmptyCodeBlock, trimContent } from "./content";
export type { Field } from "./field";
export { MessageField } from "./MessageField";
export { MessageInput } from "./MessageInput";
export { tokenAt } from "./suggestions/token";
