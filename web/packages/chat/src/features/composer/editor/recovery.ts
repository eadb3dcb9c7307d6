export { MessageEdit } from "./MessageEdit";
export { UnsentBanner } from "./UnsentBanner";
export { recoverEntry } from "./unsentTexts";
