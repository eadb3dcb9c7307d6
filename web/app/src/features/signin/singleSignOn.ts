import type { KodamaApi, ProviderAnswer } from "@kodama/client";
import { forget, remember, remembered } from "../../browser/storage";

/** What somebody is on the way to while they sign in at a company's page. */
export interface Errand {
  /** Into the chat, or to have the account there open the one they are signed in to. */
  readonly purpose: "enter" | "link";
  /** The page to come back to. */
  readonly path: string;
  /** The code of an invitation. */
  readonly invite?: string | undefined;
}

const PREFIX = "kodama.way.";

/**
 * Goes to the company's page. The ticket stays in this browser under a name that the company sends
 * back: who follows a link that somebody else prepared has none, and gets nowhere.
 */
export async function leaveFor(
  api: KodamaApi,
  providerId: string,
  errand: Errand,
  go: (url: string) => void = (url) => location.assign(url),
): Promise<void> {
  const { url, ticket } = await api.access.leaveFor(providerId);
  const state = new URL(url).searchParams.get("state") ?? "";
  forget(PREFIX); // Of one who never came back.
  remember(PREFIX + state, JSON.stringify({ ticket, errand }));
  go(url);
}

/** What the company sent along, with what was kept here; nothing when somebody else began it. */
export function comeBack(
  search: string,
): { readonly answer: ProviderAnswer; readonly errand: Errand } | undefined {
  const sent = new URLSearchParams(search);
  const state = sent.get("state") ?? "";
  const kept = remembered(PREFIX + state);
  const code = sent.get("code");
  forget(PREFIX);
  if (kept === null || code === null) {
    return undefined;
  }
  const { ticket, errand } = JSON.parse(kept) as { ticket: string; errand: Errand };
  return { answer: { ticket, state, code, issuer: sent.get("iss") ?? undefined }, errand };
}
