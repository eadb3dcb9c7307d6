import { importTexts } from "virtual:texts";
import {
  createTranslator,
  type KeyWithPrefix,
  matchLanguage,
  type Translate,
} from "@kodama/ui/i18n";
import { loadPushDevice } from "../src/browser/workerStorage";
import { worker } from "./scope";

/** Returns the translator for this device's notifications. The worker's script has the texts. */
export async function loadTranslator(): Promise<Translate<KeyWithPrefix<"serviceWorker.">>> {
  const language = matchLanguage((await loadPushDevice())?.language, worker.navigator.language);
  return createTranslator(language, (await importTexts(language)).default);
}
