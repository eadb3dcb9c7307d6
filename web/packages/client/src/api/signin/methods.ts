import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  AccountClaim,
  Credentials,
  FirstAccount,
  Grant,
  PasswordReset,
  Registration,
  ServerInfo,
  UserSession,
} from "../schemas.js";
import { proofBody } from "./proof.js";
import type { Proof } from "./types.js";

/** The `KodamaApi` methods for sign-in, registration and sessions. */
export abstract class SignInMethods extends ApiBase {
  /** Returns the server name and registration policy. Requires no token. */
  server(options?: CallOptions): Promise<ServerInfo> {
    return this.http.get("/server", options);
  }

  /** Creates the first account, an administrator, on a server that has no administrator yet. */
  setUp(account: FirstAccount, options?: CallOptions): Promise<Grant> {
    return this.http.post("/server", toWire(account), options);
  }

  register(account: Registration, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/register", toWire(account), options);
  }

  /** Sets the first password of the imported account that an email invitation is for. */
  claimAccount(claim: AccountClaim, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/claim", toWire(claim), options);
  }

  login(credentials: Credentials, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/login", toWire(credentials), options);
  }

  /**
   * Sets a new password with a reset code from an administrator, and revokes all other sessions.
   */
  resetPassword(reset: PasswordReset, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/reset", toWire(reset), options);
  }

  /**
   * Requests a password reset email for a username or email address. The response does not reveal
   * whether the account exists.
   */
  askForReset(name: string, language?: string, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/forgotten", toWire({ name, language }), options);
  }

  /** Requests a registration link by email, if `server()` reports `emailDomains`. */
  askToJoin(email: string, language?: string, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/register/email", toWire({ email, language }), options);
  }

  /**
   * Exchanges a refresh token for new tokens, which invalidates it. Prefer `Session`, which
   * coordinates this across tabs.
   */
  refresh(refreshToken: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/refresh", { refresh_token: refreshToken }, options);
  }

  logout(refreshToken: string, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/logout", { refresh_token: refreshToken }, options);
  }

  /** Returns the caller's sessions, most recently used first. */
  signIns(options?: CallOptions): Promise<readonly UserSession[]> {
    return this.http.list("/auth/sign-ins", "signIns", options);
  }

  endSignIn(signInId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/sign-ins/${encodeURIComponent(signInId)}`;
    return this.http.delete(path, options);
  }

  /** Revokes all of the caller's sessions except the current one. */
  endOtherSignIns(options?: CallOptions): Promise<void> {
    return this.http.delete("/auth/sign-ins", options);
  }

  /** Changes the caller's password and revokes all other sessions. */
  changePassword(proof: Proof, newPassword: string, options?: CallOptions): Promise<void> {
    const body = { ...proofBody(proof), new_password: newPassword };
    return this.http.put("/auth/password", body, options);
  }
}
