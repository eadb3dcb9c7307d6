import type { KodamaApi, ProviderCallback } from "@kodama/client";
import { clearStorage, readStorage, writeStorage } from "../../browser/storage";

/** What somebody is on the way to while they sign in at a company's page. */
export interface SsoIntent {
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
export async function redirectToProvider(
  api: KodamaApi,
  providerId: string,
  intent: SsoIntent,
  go: (url: string) => void = (url) => location.assign(url),
): Promise<void> {
  const { url, ticket } = await api.access.leaveFor(providerId);
  const state = new URL(url).searchParams.get("state") ?? "";
  clearStorage(PREFIX); // Of one who never came back.
  writeStorage(PREFIX + state, JSON.stringify({ ticket, errand: intent }));
  go(url);
}

/** What the company sent along, with what was kept here; nothing when somebody else began it. */
export function readCallback(
  search: string,
): { readonly answer: ProviderCallback; readonly errand: SsoIntent } | undefined {
  const sent = new URLSearchParams(search);
  const state = sent.get("state") ?? "";
  const stored = readStorage(PREFIX + state);
  const code = sent.get("code");
  clearStorage(PREFIX);
  if (stored === null || code === null) {
    return undefined;
  }
  const { ticket, errand } = JSON.parse(stored) as { ticket: string; errand: SsoIntent };
  return { answer: { ticket, state, code, issuer: sent.get("iss") ?? undefined }, errand };
}
