import type { PasskeyResponse } from "../schemas.js";

/**
 * Reauthenticates the caller: the password, a passkey response if the account has no password, or
 * an empty string if it has neither.
 */
export type Proof = string | PasskeyResponse;

/** Reauthenticates the caller once, with the `identity` from single sign-on with `prompt: "login"`. */
export interface ProviderProof {
  readonly ticket: string;
}
