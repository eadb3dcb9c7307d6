import { BASE } from "./base";
import { remember, remembered } from "./storage";

const KEY = "kodama.shared";

/** Keeps what another app shares with this one, until the person has signed in and chosen a room. */
export function keepShared(): void {
  if (location.pathname === `${BASE}/share` && location.search !== "") {
    const given = new URLSearchParams(location.search);
    const parts = ["title", "text", "url"].map((name) => given.get(name)?.trim() ?? "");
    const text = parts.filter((part, i) => part !== "" && parts.indexOf(part) === i).join("\n");
    remember(KEY, text || null, "sessionStorage");
    history.replaceState(history.state, "", location.pathname);
  }
}

export function sharedText(): string {
  return remembered(KEY, "sessionStorage") ?? "";
}

export function forgetShared(): void {
  remember(KEY, null, "sessionStorage");
}
