import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  ConfirmedIdentity,
  Grant,
  Identity,
  IdentityProvider,
  IdentityRegistration,
  Passkey,
  PasskeyOptions,
  PasskeyRegistration,
  PasskeyResponse,
  PasskeyUser,
  Proof,
  ProviderCallback,
  ProviderRedirect,
  TwoFactorSetup,
  TwoFactorStatus,
} from "./types.js";

/**
 * Ways into an account besides its password. A call that answers a `Grant` signs nobody in by
 * itself: give it to `Session.enter`.
 */
export class AccessApi extends ApiBase {
  /** Companies' providers at which people can sign in. */
  providers(options?: CallOptions): Promise<readonly IdentityProvider[]> {
    return this.http.list("/auth/providers", "providers", options);
  }

  /** The address of the provider's page, and a ticket for this browser to keep until it is back. */
  leaveFor(providerId: string, options?: CallOptions): Promise<ProviderRedirect> {
    return this.http.post(providerPath(providerId), undefined, options);
  }

  /** Finds out who somebody is there. */
  returnFrom(
    providerId: string,
    response: ProviderCallback,
    options?: CallOptions,
  ): Promise<ConfirmedIdentity> {
    const path = `${providerPath(providerId)}/identity`;
    return this.http.post(path, toWire(response), options);
  }

  /** Signs in whose account it opens; 404 when there is none. */
  signIn(identity: string, deviceId?: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/identity", toWire({ identity, deviceId }), options);
  }

  /** Makes an account that it opens. */
  register(account: IdentityRegistration, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/identity/account", toWire(account), options);
  }

  /** What opens the caller's account, the oldest first. */
  identities(options?: CallOptions): Promise<readonly Identity[]> {
    return this.http.list("/auth/identities", "identities", options);
  }

  /** Has it open the caller's account too. */
  link(identity: string, proof: Proof, options?: CallOptions): Promise<void> {
    const body = { identity, ...proofBody(proof) };
    return this.http.post("/auth/identities", body, options);
  }

  unlink(identityId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/identities/${encodeURIComponent(identityId)}`;
    return this.http.delete(path, options);
  }

  /** For a browser to sign in with a passkey; nobody is named. */
  passkeyOptions(options?: CallOptions): Promise<PasskeyOptions> {
    return this.http.post("/auth/passkeys/options", undefined, options);
  }

  signInByPasskey(
    response: PasskeyResponse & { readonly deviceId?: string | undefined },
    options?: CallOptions,
  ): Promise<Grant> {
    return this.http.post("/auth/passkeys/sign-in", toWire(response), options);
  }

  /** The caller's, the oldest first. */
  passkeys(options?: CallOptions): Promise<readonly Passkey[]> {
    return this.http.list("/auth/passkeys", "passkeys", options);
  }

  /** For a browser to make one. */
  preparePasskey(proof: Proof, options?: CallOptions): Promise<PasskeyOptions> {
    return this.http.post("/auth/passkeys/new", proofBody(proof), options);
  }

  /** For a browser to make one with which somebody signs up. */
  preparePasskeyAccount(user: PasskeyUser, options?: CallOptions): Promise<PasskeyOptions> {
    return this.http.post("/auth/passkeys/account/new", toWire(user), options);
  }

  /** Makes an account that it opens, without a password. */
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
   * Goes on after the password, by the `ticket` of the `ProblemError` with the code
   * `second_step_required`, and a code of the authenticator app or for recovery.
   */
  signInByTwoFactor(ticket: string, code: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/second-step/sign-in", { ticket, code }, options);
  }

  twoFactor(options?: CallOptions): Promise<TwoFactorStatus> {
    return this.http.get("/auth/second-step", options);
  }

  /** Begins to set up an authenticator app. */
  prepareTwoFactor(password: string, options?: CallOptions): Promise<TwoFactorSetup> {
    return this.http.post("/auth/second-step", { password }, options);
  }

  /** Asks for codes from now on; the answer is the recovery codes, told this once. */
  async enableTwoFactor(
    ticket: string,
    code: string,
    options?: CallOptions,
  ): Promise<readonly string[]> {
    const path = "/auth/second-step";
    const body = { ticket, code };
    return (await this.http.put<{ recoveryCodes: string[] }>(path, body, options)).recoveryCodes;
  }

  disableTwoFactor(password: string, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/second-step/end", { password }, options);
  }

  /** @deprecated Use {@link signInByTwoFactor}. */
  signInBySecondStep(...args: Parameters<AccessApi["signInByTwoFactor"]>): Promise<Grant> {
    return this.signInByTwoFactor(...args);
  }

  /** @deprecated Use {@link twoFactor}. */
  secondStep(...args: Parameters<AccessApi["twoFactor"]>): Promise<TwoFactorStatus> {
    return this.twoFactor(...args);
  }

  /** @deprecated Use {@link prepareTwoFactor}. */
  prepareSecondStep(...args: Parameters<AccessApi["prepareTwoFactor"]>): Promise<TwoFactorSetup> {
    return this.prepareTwoFactor(...args);
  }

  /** @deprecated Use {@link enableTwoFactor}. */
  turnSecondStepOn(...args: Parameters<AccessApi["enableTwoFactor"]>): Promise<readonly string[]> {
    return this.enableTwoFactor(...args);
  }

  /** @deprecated Use {@link disableTwoFactor}. */
  turnSecondStepOff(...args: Parameters<AccessApi["disableTwoFactor"]>): Promise<void> {
    return this.disableTwoFactor(...args);
  }
}

/** Who has no password shows a passkey; who has neither says so by an empty password. */
export function proofBody(proof: Proof): object {
  return typeof proof === "string" ? { password: proof } : { password: "", ...toWire(proof) };
}

function providerPath(providerId: string): string {
  return `/auth/providers/${encodeURIComponent(providerId)}`;
}
