import type { KodamaApi } from "@kodama/client";
import { readStorage, writeStorage } from "../../browser/storage";
import type { Language } from "../../i18n/i18n";

const KEY = "kodama.email-language";

/** Sets the language of the user's email, unless this browser has already set it to that one. */
export function syncEmailLanguage(api: KodamaApi, userId: string, language: Language): void {
  const synced = `${userId} ${language}`;
  if (readStorage(KEY) !== synced) {
    api.changeEmailNotificationSettings({ language }).then(
      () => writeStorage(KEY, synced),
      () => undefined, // The next page load tries again.
    );
  }
}
