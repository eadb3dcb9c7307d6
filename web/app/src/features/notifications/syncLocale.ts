import type { KodamaApi } from "@kodama/client";
import { readStorage, writeStorage } from "@kodama/react/internal/browser/storage";
import type { Language } from "@kodama/react/internal/i18n/i18n";

const KEY = "kodama.locale";

/** Reports the language and time zone, unless this browser has already reported the same ones. */
export function syncLocale(api: KodamaApi, userId: string, language: Language): void {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const synced = `${userId} ${language} ${timeZone}`;
  if (readStorage(KEY) !== synced) {
    api.setLocale(language, timeZone).then(
      () => writeStorage(KEY, synced),
      () => undefined, // The next page load tries again.
    );
  }
}
