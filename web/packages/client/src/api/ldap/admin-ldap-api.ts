import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { LdapStatus, LdapSyncRequest, LdapTestResult } from "../schemas.js";

/** LDAP and Active Directory sync. Without LDAP, `test` and `sync` fail with `not_configured`. */
export class AdminLdapApi extends ApiBase {
  status(options?: CallOptions): Promise<LdapStatus> {
    return this.http.get("/admin/ldap", options);
  }

  /** Connects, binds and searches with the configured settings. Changes nothing. */
  test(options?: CallOptions): Promise<LdapTestResult> {
    return this.http.post("/admin/ldap/test", undefined, options);
  }

  /** Starts a sync, or fails with `sync_running`. Poll `status` for the report. */
  sync(request: LdapSyncRequest = {}, options?: CallOptions): Promise<void> {
    return this.http.post("/admin/ldap/sync", toWire(request), options);
  }
}
