import type { EmailAddressChange, KodamaApi, ProviderCallback } from "@kodama/client";
import { clearStorage, readStorage, writeStorage } from "@kodama/ui/browser";
import { hadSession } from "./earlierSession";
import { takeSetupCode } from "./setupCode";

/** A change of the account that waits for a reauthentication at the provider. */
export type AccountChange = EmailAddressChange | { readonly identity: string };

/** The state saved while the user signs in at an identity provider. */
export interface SsoIntent {
  /** Whether to sign in, to link the external identity to the current account, or to confirm a change. */
  readonly purpose: "enter" | "link" | AccountChange;
  /** The page to return to. */
  readonly path: string;
  /** An invitation code. */
  readonly invite?: string | undefined;
}

const PREFIX = "kodama.way.";

/**
 * Redirects to the identity provider. The ticket is stored in this browser under the `state` value
 * that the provider returns, so a callback link prepared by an attacker finds no ticket and fails.
 */
export async function redirectToProvider(
  api: KodamaApi,
  providerId: string,
  intent: SsoIntent,
  go: (url: string) => void = (url) => location.assign(url),
): Promise<void> {
  const prompt = intent.purpose !== "enter" || hadSession() ? "login" : undefined;
  const { url, ticket } = await api.access.leaveFor(providerId, { prompt });
  const state = new URL(url).searchParams.get("state") ?? "";
  clearStorage(PREFIX); // Removes the state of abandoned attempts.
  writeStorage(PREFIX + state, JSON.stringify({ ticket, errand: intent }));
  takeSetupCode(); // Stores the code of a setup link for the return.
  go(url);
}

/**
 * Combines the provider's callback parameters with the saved state. Returns undefined if this
 * browser did not start the sign-in.
 */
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
