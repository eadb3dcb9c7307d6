import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  ConfirmedIdentity,
  EmailAddress,
  EmailAddressChange,
  Grant,
  Identity,
  IdentityProvider,
  IdentityRegistration,
  Passkey,
  PasskeyOptions,
  PasskeyRegistration,
  PasskeyResponse,
  PasskeyUser,
  ProviderCallback,
  ProviderRedirect,
  SignInCode,
  SignInCodeAccount,
  TwoFactorSetup,
  TwoFactorStatus,
} from "../schemas.js";
import { proofBody } from "./proof.js";
import type { Proof, ProviderProof } from "./types.js";

/**
 * Single sign-on (OpenID Connect), passkeys, QR codes and two-factor authentication.
 *
 * A method that returns a `Grant` does not start a session. Call it through `Session.enter`.
 */
export class AccessApi extends ApiBase {
  /** Returns the identity providers that are available for single sign-on. */
  providers(options?: CallOptions): Promise<readonly IdentityProvider[]> {
    return this.http.list("/auth/providers", "providers", options);
  }

  /**
   * Starts single sign-on. Returns the provider's authorization URL, and a ticket that the browser
   * must store until the provider redirects back. With `prompt: "login"`, the user must
   * authenticate even with a session at the provider.
   */
  leaveFor(
    providerId: string,
    options?: CallOptions & { readonly prompt?: "login" | undefined },
  ): Promise<ProviderRedirect> {
    const path = withQuery(providerPath(providerId), { prompt: options?.prompt });
    return this.http.post(path, undefined, options);
  }

  /**
   * Completes single sign-on with the callback parameters. Returns the user's external identity.
   */
  returnFrom(
    providerId: string,
    response: ProviderCallback,
    options?: CallOptions,
  ): Promise<ConfirmedIdentity> {
    const path = `${providerPath(providerId)}/identity`;
    return this.http.post(path, toWire(response), options);
  }

  /** Signs in to the account linked to an external identity. Rejects with 404 if there is none. */
  signIn(identity: string, deviceId?: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/identity", toWire({ identity, deviceId }), options);
  }

  /** Creates an account that is linked to an external identity. */
  register(account: IdentityRegistration, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/identity/account", toWire(account), options);
  }

  /** Returns the external identities linked to the caller's account, oldest first. */
  identities(options?: CallOptions): Promise<readonly Identity[]> {
    return this.http.list("/auth/identities", "identities", options);
  }

  /** Links an external identity to the caller's account. */
  link(identity: string, proof: Proof | ProviderProof, options?: CallOptions): Promise<void> {
    const body = { identity, ...proofBody(proof) };
    return this.http.post("/auth/identities", body, options);
  }

  unlink(identityId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/identities/${encodeURIComponent(identityId)}`;
    return this.http.delete(path, options);
  }

  /** Returns the WebAuthn options for signing in with a passkey. No username is required. */
  passkeyOptions(options?: CallOptions): Promise<PasskeyOptions> {
    return this.http.post("/auth/passkeys/options", undefined, options);
  }

  /** With `resetTicket`, also completes the password reset that waits for a second factor. */
  signInByPasskey(
    response: PasskeyResponse & {
      readonly deviceId?: string | undefined;
      readonly resetTicket?: string | undefined;
    },
    options?: CallOptions,
  ): Promise<Grant> {
    return this.http.post("/auth/passkeys/sign-in", toWire(response), options);
  }

  /** Returns the caller's passkeys, oldest first. */
  passkeys(options?: CallOptions): Promise<readonly Passkey[]> {
    return this.http.list("/auth/passkeys", "passkeys", options);
  }

  /** Returns the WebAuthn options for adding a passkey to the caller's account. */
  preparePasskey(proof: Proof, options?: CallOptions): Promise<PasskeyOptions> {
    return this.http.post("/auth/passkeys/new", proofBody(proof), options);
  }

  /** Returns the WebAuthn options for creating the passkey of a new account. */
  preparePasskeyAccount(user: PasskeyUser, options?: CallOptions): Promise<PasskeyOptions> {
    return this.http.post("/auth/passkeys/account/new", toWire(user), options);
  }

  /** Creates an account with a passkey and no password. */
  registerByPasskey(account: PasskeyRegistration, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/passkeys/account", toWire(account), options);
  }

  addPasskey(response: PasskeyResponse, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/passkeys", toWire(response), options);
  }

  removePasskey(passkeyId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/passkeys/${encodeURIComponent(passkeyId)}`;
    return this.http.delete(path, options);
  }

  /**
   * Completes a sign-in that requires two-factor authentication.
   *
   * @param ticket the `ticket` of the `ProblemError` with the code `second_step_required`
   * @param code a code from the authenticator app, or a recovery code
   */
  signInByTwoFactor(ticket: string, code: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/two-factor/sign-in", { ticket, code }, options);
  }

  twoFactor(options?: CallOptions): Promise<TwoFactorStatus> {
    return this.http.get("/auth/two-factor", options);
  }

  /** Starts the setup of an authenticator app. */
  prepareTwoFactor(proof: Proof, options?: CallOptions): Promise<TwoFactorSetup> {
    return this.http.post("/auth/two-factor", proofBody(proof), options);
  }

  /** Enables two-factor authentication. Returns the recovery codes, which are shown only once. */
  async enableTwoFactor(
    ticket: string,
    code: string,
    options?: CallOptions,
  ): Promise<readonly string[]> {
    const path = "/auth/two-factor";
    const body = { ticket, code };
    return (await this.http.put<{ recoveryCodes: string[] }>(path, body, options)).recoveryCodes;
  }

  disableTwoFactor(proof: Proof, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/two-factor/end", proofBody(proof), options);
  }

  email(options?: CallOptions): Promise<EmailAddress> {
    return this.http.get("/users/me/email", options);
  }

  /** Emails a verification link. The account keeps its address until {@link verifyEmail}. */
  changeEmail(
    change: EmailAddressChange,
    proof: Proof | ProviderProof,
    options?: CallOptions,
  ): Promise<EmailAddress> {
    return this.http.put("/users/me/email", { ...change, ...proofBody(proof) }, options);
  }

  /** Completes the change with the `verify` parameter of the link. */
  verifyEmail(code: string, options?: CallOptions): Promise<EmailAddress> {
    return this.http.post("/users/me/email/verify", { code }, options);
  }

  cancelEmailChange(options?: CallOptions): Promise<void> {
    return this.http.delete("/users/me/email/pending", options);
  }

  /** Creates a single-use code that signs another device in. Show its `url` as a QR code. */
  createSignInCode(proof: Proof, options?: CallOptions): Promise<SignInCode> {
    return this.http.post("/auth/qr-code", proofBody(proof), options);
  }

  revokeSignInCode(options?: CallOptions): Promise<void> {
    return this.http.delete("/auth/qr-code", options);
  }

  /** Returns the account of a code without consuming it. Ask the user to confirm the account. */
  signInCodeAccount(code: string, options?: CallOptions): Promise<SignInCodeAccount> {
    return this.http.post("/auth/qr-code/account", { code }, options);
  }

  /** Consumes a code. Two-factor authentication applies as for a password. */
  signInByCode(code: string, deviceId?: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/qr-code/sign-in", toWire({ code, deviceId }), options);
  }
}

function providerPath(providerId: string): string {
  return `/auth/providers/${encodeURIComponent(providerId)}`;
}
