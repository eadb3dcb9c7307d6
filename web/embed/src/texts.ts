import { importTexts } from "virtual:texts";
import { createTranslator, type KeyWithPrefix } from "../../app/src/i18n/format";
import { matchLanguage } from "../../app/src/i18n/languages";

export const LANGUAGE = matchLanguage(...navigator.languages);

/** Translates the texts of the iframe into the browser's language. */
export const t = createTranslator<KeyWithPrefix<"widget.">>(
  LANGUAGE,
  (await importTexts(LANGUAGE)).default,
);
