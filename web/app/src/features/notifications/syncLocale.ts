import { type KodamaApi, ProblemError } from "@kodama/client";
import { readStorage, writeStorage } from "@kodama/ui/browser";
import type { Language } from "@kodama/ui/i18n";

const KEY = "kodama.locale";

/** Reports run in order, so that the server keeps the last choice. */
let queue = Promise.resolve();

/** A browser can know a time zone that the server does not. The server then keeps its stored one. */
async function store(api: KodamaApi, language: Language, timeZone: string): Promise<void> {
  try {
    await api.setLocale(language, timeZone);
  } catch (error) {
    if (!(error instanceof ProblemError && error.status === 422)) {
      throw error;
    }
    await api.changeEmailNotificationSettings({ language });
  }
}

/** Reports the language and time zone, unless this browser has already reported the same ones. */
export function syncLocale(api: KodamaApi, userId: string, language: Language): Promise<void> {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const synced = `${userId} ${language} ${timeZone}`;
  const report = async () => {
    if (readStorage(KEY) !== synced) {
      await store(api, language, timeZone);
      writeStorage(KEY, synced);
    }
  };
  queue = queue.then(report).catch(() => undefined); // The next page load tries again.
  return queue;
}
