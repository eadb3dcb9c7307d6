export { type Dates, dates, daysBetween, useDates } from "./dates";
export {
  createTranslator,
  type KeyWithPrefix,
  type PlainKey,
  type Text,
  type Translate,
} from "./format";
export {
  chooseLanguage,
  currentTranslator,
  type Key,
  type Language,
  LanguageProvider,
  loadLanguage,
  switchLanguage,
  syncLanguage,
  translator,
  useCurrentLanguage,
  useLanguage,
  useT,
} from "./i18n";
export {
  applyLanguage,
  directionOf,
  LANGUAGE_KEY,
  matchLanguage,
  unreachableText,
} from "./languages";
export { deviceTimeZone, fieldsOf, presetTime, resolveTime } from "./localTime";
export { isolateName, Sentence } from "./Sentence";
export { useFormatSize } from "./size";
export { useToday } from "./today";
