import { readStorage, writeStorage } from "@kodama/ui/browser";
import { BASE } from "./base";

const KEY = "kodama.shared";

/**
 * Stores the text of a `/share?text=` link until the user has signed in and chosen a room. The
 * service worker stores a share that the system posts.
 */
export function storeSharedText(): void {
  if (location.pathname === `${BASE}/share` && location.search !== "") {
    const text = joinSharedText(new URLSearchParams(location.search));
    writeStorage(KEY, text || null, "sessionStorage");
    history.replaceState(history.state, "", location.pathname);
  }
}

export function joinSharedText(fields: URLSearchParams | FormData): string {
  const parts = ["title", "text", "url"].map((name) => String(fields.get(name) ?? "").trim());
  return [...new Set(parts)].filter(Boolean).join("\n");
}

export function sharedText(): string {
  return readStorage(KEY, "sessionStorage") ?? "";
}

export function clearSharedText(): void {
  writeStorage(KEY, null, "sessionStorage");
}
