/**
 * `localStorage` is shared by all tabs and survives restarts. `sessionStorage` is per tab and
 * survives reloads.
 */
type StorageArea = "localStorage" | "sessionStorage";

/** The name of the cache that `workerStorage.ts` uses. */
export const WORKER_CACHE = "kodama-worker";

/**
 * Stores or removes a value. Does nothing if storage is disabled, so preferences then last until
 * the next reload.
 */
export function writeStorage(
  key: string,
  value: string | null,
  area: StorageArea = "localStorage",
): void {
  try {
    if (value === null) {
      globalThis[area].removeItem(key);
    } else {
      globalThis[area].setItem(key, value);
    }
  } catch {
    // Only a saved preference is lost.
  }
}

export function readStorage(key: string, area: StorageArea = "localStorage"): string | null {
  try {
    return globalThis[area].getItem(key);
  } catch {
    return null;
  }
}

/** Returns the stored keys with a prefix, or none if storage is disabled. */
export function storageKeys(prefix: string, area: StorageArea = "localStorage"): readonly string[] {
  try {
    return Object.keys(globalThis[area]).filter((key) => key.startsWith(prefix));
  } catch {
    return [];
  }
}

/** Removes all keys with a prefix. */
export function clearStorage(prefix: string, area: StorageArea = "localStorage"): void {
  for (const key of storageKeys(prefix, area)) {
    writeStorage(key, null, area);
  }
}
