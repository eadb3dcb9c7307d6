import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { ConfigValues, ServerConfig } from "./types.js";

/** Runtime settings: policies, email, single sign-on and LDAP. */
export class AdminConfigApi extends ApiBase {
  get(options?: CallOptions): Promise<ServerConfig> {
    return this.http.get("/admin/config", options);
  }

  /** Stores all values, or fails with `invalid` and one line for each problem. */
  update(values: ConfigValues, options?: CallOptions): Promise<ServerConfig> {
    return this.http.patch("/admin/config", { values }, options);
  }
}
