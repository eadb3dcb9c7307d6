export { translationsPlugin } from "./plugin";
export { canTranslateIn, translateRoom, translationsOf } from "./translations";
