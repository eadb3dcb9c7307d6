import type { ServerSettings } from "../admin/types.js";
import type { User } from "../users/types.js";

/** A single-use password reset link. */
export interface ResetLink {
  readonly code: string;
  /** A link to the web app that contains the code. */
  readonly url: string;
  readonly expiresAt: string;
  /** The email address to which a separate link was sent. */
  readonly sentTo?: string;
}

/** The result of a sign-in: the user and the tokens. */
export interface Grant {
  readonly user: User;
  /** The device that the tokens are bound to. */
  readonly deviceId?: string;
  readonly accessToken: string;
  /** Single-use. Reusing it revokes every token of the session. */
  readonly refreshToken: string;
  /** The lifetime of the access token, in seconds from the response. */
  readonly expiresIn: number;
}

export interface Credentials {
  readonly username: string;
  /** 8 to 256 code points. */
  readonly password: string;
  /**
   * Binds the tokens to a device. The WebSocket connection must then use the same id. Omit it in a
   * browser, where each tab is a separate device.
   */
  readonly deviceId?: string | undefined;
}

/** A new password, with the reset code from an administrator. */
export interface PasswordReset {
  readonly code: string;
  readonly password: string;
  readonly deviceId?: string | undefined;
}

export interface Registration extends Credentials {
  readonly displayName?: string | undefined;
  /** An invitation code. The new user joins the invitation's rooms. */
  readonly invite?: string | undefined;
}

/** The first administrator of a new server, and the initial settings. */
export interface FirstAccount extends Credentials {
  readonly displayName?: string | undefined;
  /** The server name. */
  readonly name?: string | undefined;
  readonly registration?: ServerSettings["registration"] | undefined;
}

/** The server information that is available without authentication. */
export interface ServerInfo extends Pick<ServerSettings, "name" | "registration" | "fixed"> {
  /** Whether the server has no administrator yet. The first account becomes one. */
  readonly first?: boolean;
  /** Whether the server can send email, such as password reset links. */
  readonly email?: boolean;
  /** The email domains that can register with `askToJoin`; absent if no address is required. */
  readonly emailDomains?: readonly string[];
  /** Whether users can start meetings on an external service. */
  readonly meetings?: boolean;
  /** Absent if all options have their default values. */
  readonly signIn?: SignInOptions;
}

/** The part of the sign-in policy that a sign-in page needs. */
export interface SignInOptions {
  /** Whether single sign-on is required. */
  readonly ssoOnly: boolean;
  /** Whether guests can still use passwords and passkeys. */
  readonly exemptGuests: boolean;
  /** Whether every user of an identity provider can create an account. */
  readonly ssoRegistration: boolean;
  readonly minPasswordLength: number;
}

/** The result of enrolling an authenticator app at sign-in. */
export interface EnrolledTwoFactor {
  readonly session: Grant;
  /** Returned only once. */
  readonly recoveryCodes: readonly string[];
}

/** The WebAuthn options for creating or using a passkey. */
export interface PasskeyOptions {
  /** JSON for `PublicKeyCredential.parseCreationOptionsFromJSON` or `…RequestOptionsFromJSON`. */
  readonly options: string;
  readonly ticket: string;
}

/** The browser's WebAuthn response. */
export interface PasskeyResponse {
  readonly ticket: string;
  /** The result of `JSON.stringify(credential.toJSON())`. */
  readonly credential: string;
}

/**
 * Reauthenticates the caller: the password, a passkey response if the account has no password, or
 * an empty string if it has neither.
 */
export type Proof = string | PasskeyResponse;

/** Reauthenticates the caller once, with the `identity` from single sign-on with `prompt: "login"`. */
export interface ProviderProof {
  readonly ticket: string;
}

/** The user of a new account that signs in with a passkey. */
export interface PasskeyUser {
  readonly username: string;
  readonly displayName?: string | undefined;
  /** An invitation code. */
  readonly invite?: string | undefined;
}

export interface PasskeyRegistration extends PasskeyResponse {
  readonly deviceId?: string | undefined;
  readonly invite?: string | undefined;
}

export interface Passkey {
  readonly passkeyId: string;
  /** The `User-Agent` of the client that created the passkey. */
  readonly client: string;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** Whether an account has two-factor authentication enabled. */
export interface TwoFactorStatus {
  readonly on: boolean;
  /** The number of unused recovery codes. */
  readonly recoveryCodes: number;
  /** Whether the account has a password. */
  readonly password: boolean;
  /** Whether the caller must use single sign-on. */
  readonly ssoOnly?: boolean;
}

/** The data for setting up an authenticator app. */
export interface TwoFactorSetup {
  /** The secret, for manual entry. */
  readonly secret: string;
  /** The URL to encode as a QR code. */
  readonly url: string;
  readonly ticket: string;
}

/** An identity provider for single sign-on. */
export interface IdentityProvider {
  readonly providerId: string;
  /** The display name. */
  readonly name: string;
}

export interface ProviderRedirect {
  readonly url: string;
  /** Valid for 10 minutes, and required to complete the sign-in. */
  readonly ticket: string;
}

/** The parameters of the identity provider's redirect, plus the ticket. */
export interface ProviderCallback {
  readonly ticket: string;
  readonly state: string;
  readonly code: string;
  /** The `iss` query parameter. */
  readonly issuer?: string | undefined;
}

/** An external identity that the identity provider has verified. */
export interface ConfirmedIdentity {
  /** A token that proves the identity to the server. Valid for 10 minutes. */
  readonly identity: string;
  /** Whether the identity is linked to an account. If not, the names are suggestions or empty. */
  readonly known: boolean;
  /** Whether an unlinked account has the verified email address. Offer to link it. */
  readonly accountExists?: boolean;
  readonly username: string;
  readonly displayName: string;
}

export interface IdentityRegistration {
  readonly identity: string;
  readonly username: string;
  readonly displayName?: string | undefined;
  readonly deviceId?: string | undefined;
  /** An invitation code. The new user joins the invitation's rooms. */
  readonly invite?: string | undefined;
}

/** An external identity that is linked to an account. */
export interface Identity {
  readonly identityId: string;
  readonly providerId: string;
  readonly provider: string;
  /** The user's name at the identity provider. */
  readonly label: string;
  /**
   * Present if an administrator linked the identity in advance and it has not been used yet.
   * `label` is then the expected email address or subject.
   */
  readonly expected?: true;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** An external identity to link in advance, identified by email address or by subject. */
export interface ExpectedIdentity {
  readonly providerId: string;
  readonly email?: string | undefined;
  /** The provider's permanent user id (the `sub` claim). */
  readonly subject?: string | undefined;
}

/** A user's session on a device, browser or other client. */
export interface UserSession {
  readonly signInId: string;
  readonly deviceId: string;
  /** The client's `User-Agent`; may be empty. */
  readonly client: string;
  /** The client's network; may be empty. */
  readonly address: string;
  readonly createdAt: string;
  readonly lastUsedAt: string;
  /** Whether this is the session that made the request. */
  readonly current: boolean;
}

/** A long-lived credential of a user, without its secret. */
export interface UserCredential {
  readonly credentialId: string;
  /**
   * `session`, `access_token`, `mcp_token`, `bot_token`, `invitation`, `password_reset`,
   * `incoming_webhook` or `outgoing_webhook`. Later servers may add more.
   */
  readonly kind: string;
  readonly name?: string;
  /** The room of a webhook. */
  readonly roomId?: string;
  /** The id of the administrator who issued it. */
  readonly issuedBy?: string;
  readonly createdAt: string;
  readonly expiresAt?: string;
  readonly lastUsedAt?: string;
}

export interface CredentialPage {
  readonly credentials: readonly UserCredential[];
  /** Absent on the last page. */
  readonly nextCursor?: string;
}

export interface SignInCode {
  readonly code: string;
  /** The web app's sign-in page, with the code in the fragment. */
  readonly url: string;
  /** The seconds until the code expires. */
  readonly expiresIn: number;
}

export interface SignInCodeAccount {
  readonly username: string;
  readonly displayName: string;
}
