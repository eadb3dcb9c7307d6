import { BASE } from "./base";
import { readStorage, writeStorage } from "./storage";

const KEY = "kodama.shared";

/**
 * Stores content received through the Web Share Target until the user has signed in and chosen a
 * room.
 */
export function storeSharedText(): void {
  if (location.pathname === `${BASE}/share` && location.search !== "") {
    const given = new URLSearchParams(location.search);
    const parts = ["title", "text", "url"].map((name) => given.get(name)?.trim() ?? "");
    const text = parts.filter((part, i) => part !== "" && parts.indexOf(part) === i).join("\n");
    writeStorage(KEY, text || null, "sessionStorage");
    history.replaceState(history.state, "", location.pathname);
  }
}

export function sharedText(): string {
  return readStorage(KEY, "sessionStorage") ?? "";
}

export function clearSharedText(): void {
  writeStorage(KEY, null, "sessionStorage");
}
