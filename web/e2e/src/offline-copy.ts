import type { Page } from "@playwright/test";

/** Returns all records of the offline copy as JSON, or an empty text if there are none. */
export function storedText(page: Page): Promise<string> {
  return page.evaluate(
    () =>
      new Promise<string>((resolve) => {
        const opening = indexedDB.open("kodama-offline");
        opening.onupgradeneeded = () => opening.transaction?.abort(); // Does not create the database.
        opening.onerror = () => resolve("");
        opening.onsuccess = () => {
          const all = opening.result.transaction("records").objectStore("records").getAll();
          all.onsuccess = () => resolve(all.result.map((record) => JSON.stringify(record)).join());
          opening.result.close();
        };
      }),
  );
}
