/** For all tabs, over restarts; or for one tab, over reloads. */
type StorageArea = "localStorage" | "sessionStorage";

/** What the next visit begins with; there is nothing where nobody has been signed in. */
export const SNAPSHOT_KEY = "kodama.lastVisit";

/** Keeps a text, or nothing where the browser has switched storage off: then choices last a page. */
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
    // Nothing is lost but the memory of a preference.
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

/** Forgets whatever has a key that begins so. */
export function clearStorage(prefix: string, area: StorageArea = "localStorage"): void {
  for (const key of storageKeys(prefix, area)) {
    writeStorage(key, null, area);
  }
}
