import type { ServerSettings } from "../admin/types.js";
import type { User } from "../users/types.js";

/** Lets somebody choose a new password, once. */
export interface ResetLink {
  readonly code: string;
  /** A page of the web chat that takes the code. */
  readonly url: string;
  readonly expiresAt: string;
  /** An address to which another one was sent. */
  readonly sentTo?: string;
}

/** Who signed in, and the tokens. */
export interface Grant {
  readonly user: User;
  readonly accessToken: string;
  /** Good for one use; using it again revokes every token that came of this sign-in. */
  readonly refreshToken: string;
  /** How long the access token is good, in seconds from the answer. */
  readonly expiresIn: number;
}

export interface Credentials {
  readonly username: string;
  /** 8 to 256 code points. */
  readonly password: string;
  /**
   * Binds the tokens to this device; the live connection must then have the same. Leave it out in a
   * browser, where every tab is a device of its own.
   */
  readonly deviceId?: string | undefined;
}

/** A new password by a code from an administrator. */
export interface PasswordReset {
  readonly code: string;
  readonly password: string;
  readonly deviceId?: string | undefined;
}

export interface Registration extends Credentials {
  readonly displayName?: string | undefined;
  /** The code of an invitation, which leads into its rooms. */
  readonly invite?: string | undefined;
}

/** Who administers a new server, and what they choose for it. */
export interface FirstAccount extends Credentials {
  readonly displayName?: string | undefined;
  /** What the team is called. */
  readonly name?: string | undefined;
  readonly registration?: ServerSettings["registration"] | undefined;
}

/** What everybody may know of a server before they have an account. */
export interface ServerInfo extends Pick<ServerSettings, "name" | "registration" | "fixed"> {
  /** Nobody administers it yet: whoever comes does. */
  readonly first?: boolean;
  /** Links go by e-mail, to who forgot their password for one. */
  readonly email?: boolean;
  /** Whose addresses open an account, by `askToJoin`; absent when none is asked for. */
  readonly emailDomains?: readonly string[];
}

/** What a browser makes or uses a passkey by. */
export interface PasskeyOptions {
  /** JSON for `PublicKeyCredential.parseCreationOptionsFromJSON` or `…RequestOptionsFromJSON`. */
  readonly options: string;
  readonly ticket: string;
}

/** A passkey as the browser gave it. */
export interface PasskeyResponse {
  readonly ticket: string;
  /** `JSON.stringify(credential.toJSON())` */
  readonly credential: string;
}

/** That the caller is who is signed in: their password, or a passkey where they have none; empty where they have neither. */
export type Proof = string | PasskeyResponse;

/** Who wants an account that a passkey opens. */
export interface PasskeyUser {
  readonly username: string;
  readonly displayName?: string | undefined;
  /** The code of an invitation. */
  readonly invite?: string | undefined;
}

export interface PasskeyRegistration extends PasskeyResponse {
  readonly deviceId?: string | undefined;
  readonly invite?: string | undefined;
}

export interface Passkey {
  readonly passkeyId: string;
  /** What made it, as browsers say in `User-Agent`. */
  readonly client: string;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** Whether a code is asked for after the password. */
export interface TwoFactorStatus {
  readonly on: boolean;
  /** How many recovery codes are left. */
  readonly recoveryCodes: number;
  /** Whether the caller has a password at all. */
  readonly password: boolean;
}

/** What an authenticator app needs. */
export interface TwoFactorSetup {
  /** For people to type. */
  readonly secret: string;
  /** For a QR code. */
  readonly url: string;
  readonly ticket: string;
}

/** A company's own sign-in. */
export interface IdentityProvider {
  readonly providerId: string;
  /** What people know it by. */
  readonly name: string;
}

export interface ProviderRedirect {
  readonly url: string;
  /** Good for ten minutes; whoever comes back without it is not let in. */
  readonly ticket: string;
}

/** What a browser brings back from a provider. */
export interface ProviderCallback {
  readonly ticket: string;
  readonly state: string;
  readonly code: string;
  /** Called `iss` in the address. */
  readonly issuer?: string | undefined;
}

/** Who somebody is at a provider. */
export interface ConfirmedIdentity {
  /** Says so to the server, for ten minutes. */
  readonly identity: string;
  /** Whether it opens an account; otherwise the names are suggestions for one, or empty. */
  readonly known: boolean;
  readonly username: string;
  readonly displayName: string;
}

export interface IdentityRegistration {
  readonly identity: string;
  readonly username: string;
  readonly displayName?: string | undefined;
  readonly deviceId?: string | undefined;
  /** The code of an invitation, which leads into its rooms. */
  readonly invite?: string | undefined;
}

/** An account at a provider that opens one here. */
export interface Identity {
  readonly identityId: string;
  readonly providerId: string;
  readonly provider: string;
  /** What the person is called there. */
  readonly label: string;
  /** There when an administrator said so and nobody has come by it yet: `label` is what they are known by. */
  readonly expected?: true;
  readonly createdAt: string;
  readonly lastUsedAt?: string | undefined;
}

/** Somebody at a provider, known by either of two things. */
export interface ExpectedIdentity {
  readonly providerId: string;
  readonly email?: string | undefined;
  /** What the provider calls them for ever (`sub`). */
  readonly subject?: string | undefined;
}

/** A device, browser or program that somebody is signed in on. */
export interface UserSession {
  readonly signInId: string;
  readonly deviceId: string;
  /** What it said it was, as browsers do in `User-Agent`; may be empty. */
  readonly client: string;
  /** The network it came from; may be empty. */
  readonly address: string;
  readonly createdAt: string;
  readonly lastUsedAt: string;
  /** Whether it is the one that asks. */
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
