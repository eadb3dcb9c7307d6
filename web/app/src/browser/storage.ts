/** For all tabs, over restarts; or for one tab, over reloads. */
type Place = "localStorage" | "sessionStorage";

/** What the next visit begins with; there is nothing where nobody has been signed in. */
export const LAST_VISIT = "kodama.lastVisit";

/** Keeps a text, or nothing where the browser has switched storage off: then choices last a page. */
export function remember(key: string, value: string | null, place: Place = "localStorage"): void {
  try {
    if (value === null) {
      globalThis[place].removeItem(key);
    } else {
      globalThis[place].setItem(key, value);
    }
  } catch {
    // Nothing is lost but the memory of a preference.
  }
}

export function remembered(key: string, place: Place = "localStorage"): string | null {
  try {
    return globalThis[place].getItem(key);
  } catch {
    return null;
  }
}

/** Returns the stored keys with a prefix, or none if storage is disabled. */
export function keysOf(prefix: string, place: Place = "localStorage"): readonly string[] {
  try {
    return Object.keys(globalThis[place]).filter((key) => key.startsWith(prefix));
  } catch {
    return [];
  }
}

/** Forgets whatever has a key that begins so. */
export function forget(prefix: string, place: Place = "localStorage"): void {
  for (const key of keysOf(prefix, place)) {
    remember(key, null, place);
  }
}
