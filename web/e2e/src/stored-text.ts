import type { Locator } from "@playwright/test";

/** Returns all values in `localStorage`, `sessionStorage` and IndexedDB of an element's origin. */
export function storedText(element: Locator): Promise<string> {
  return element.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
    const values: unknown[] = [{ ...localStorage }, { ...sessionStorage }];
    for (const { name = "" } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name));
      for (const store of Array.from(database.objectStoreNames)) {
        values.push(await result(database.transaction(store).objectStore(store).getAll()));
      }
      database.close();
    }
    return JSON.stringify(values, (_, value) => (value instanceof Blob ? "a secret file" : value));
  });
}
