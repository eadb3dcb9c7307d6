import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { proofBody } from "./access-api.js";
import type {
  Credentials,
  FirstAccount,
  Grant,
  PasswordReset,
  Proof,
  Registration,
  ServerInfo,
  UserSession,
} from "./types.js";

/** The `KodamaApi` methods for sign-in, registration and sessions. */
export abstract class SignInMethods extends ApiBase {
  /** What the server is called and who may come; needs no token. */
  server(options?: CallOptions): Promise<ServerInfo> {
    return this.http.get("/server", options);
  }

  /** The first account of a server that nobody administers yet. */
  setUp(account: FirstAccount, options?: CallOptions): Promise<Grant> {
    return this.http.post("/server", toWire(account), options);
  }

  register(account: Registration, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/register", toWire(account), options);
  }

  login(credentials: Credentials, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/login", toWire(credentials), options);
  }

  /** Chooses a new password by a code from an administrator; all other sign-ins end. */
  resetPassword(reset: PasswordReset, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/reset", toWire(reset), options);
  }

  /**
   * Has a link for a new password sent to whoever has this user name or address; it is not told whether
   * somebody does.
   */
  askForReset(name: string, language?: "en" | "ja", options?: CallOptions): Promise<void> {
    return this.http.post("/auth/forgotten", toWire({ name, language }), options);
  }

  /** Has a link sent that opens an account, where `server` says that addresses do. */
  askToJoin(email: string, language?: "en" | "ja", options?: CallOptions): Promise<void> {
    return this.http.post("/auth/register/letter", toWire({ email, language }), options);
  }

  /** The old refresh token dies. `Session` does this safely for all tabs; prefer it. */
  refresh(refreshToken: string, options?: CallOptions): Promise<Grant> {
    return this.http.post("/auth/refresh", { refresh_token: refreshToken }, options);
  }

  logout(refreshToken: string, options?: CallOptions): Promise<void> {
    return this.http.post("/auth/logout", { refresh_token: refreshToken }, options);
  }

  /** Where the caller is signed in, the sign-in used last first. */
  signIns(options?: CallOptions): Promise<readonly UserSession[]> {
    return this.http.list("/auth/sign-ins", "signIns", options);
  }

  endSignIn(signInId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/sign-ins/${encodeURIComponent(signInId)}`;
    return this.http.delete(path, options);
  }

  /** All but the one that these calls are made with. */
  endOtherSignIns(options?: CallOptions): Promise<void> {
    return this.http.delete("/auth/sign-ins", options);
  }

  /** Ends all other sign-ins too. */
  changePassword(proof: Proof, newPassword: string, options?: CallOptions): Promise<void> {
    const body = { ...proofBody(proof), new_password: newPassword };
    return this.http.put("/auth/password", body, options);
  }
}
