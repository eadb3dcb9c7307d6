import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  ConfigValues,
  ConnectionReport,
  LdapTestResult,
  ModelTestResult,
  ScannerTestResult,
  ServerConfig,
  SignInPreview,
} from "../schemas.js";

/** Runtime settings: policies, email, single sign-on and LDAP. */
export class AdminConfigApi extends ApiBase {
  get(options?: CallOptions): Promise<ServerConfig> {
    return this.http.get("/admin/config", options);
  }

  /** Scans harmless data with the current `uploads.*` settings, overridden by `values`. */
  testVirusScanner(values: ConfigValues = {}, options?: CallOptions): Promise<ScannerTestResult> {
    return this.http.post("/admin/uploads/test", { values }, options);
  }

  /** Stores all values, or fails with `invalid` and one line for each problem. */
  update(values: ConfigValues, options?: CallOptions): Promise<ServerConfig> {
    return this.http.patch("/admin/config", { values }, options);
  }

  /** Tests email with unsaved values. With `to`, it also sends a test email. */
  testEmail(values: ConfigValues, to?: string, options?: CallOptions): Promise<ConnectionReport> {
    return this.http.post("/admin/email/test", { values, to }, options);
  }

  /** Tests an identity provider with unsaved values. */
  testSso(
    provider: string,
    values: ConfigValues,
    options?: CallOptions,
  ): Promise<ConnectionReport> {
    return this.http.post("/admin/sso/test", { provider, values }, options);
  }

  /** Returns the users whom unsaved values would lock out. */
  previewSignIn(values: ConfigValues, options?: CallOptions): Promise<SignInPreview> {
    return this.http.post("/admin/sign-in/preview", { values }, options);
  }

  /** Tests the language model and the speech model with unsaved values. */
  testModel(values: ConfigValues, options?: CallOptions): Promise<ModelTestResult> {
    return this.http.post("/admin/model/test", { values }, options);
  }

  /** Tests LDAP with unsaved values. */
  testLdap(values: ConfigValues, options?: CallOptions): Promise<LdapTestResult> {
    return this.http.post("/admin/ldap/test", { values }, options);
  }
}
