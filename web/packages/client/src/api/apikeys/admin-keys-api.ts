import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { ApiKeyList, CreatedApiKey, NewApiKey } from "../schemas.js";

/** Manages API keys. */
export class AdminKeysApi extends ApiBase {
  list(options?: CallOptions): Promise<ApiKeyList> {
    return this.http.get("/admin/api-keys", options);
  }

  /** Creates a key. Requires an administrator's session or the key in the `api-key` setting. */
  create(key: NewApiKey, options?: CallOptions): Promise<CreatedApiKey> {
    return this.http.post("/admin/api-keys", toWire(key), options);
  }

  /** Revokes a key, and the access tokens, invitations and links that it issued. */
  revoke(keyId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(`/admin/api-keys/${encodeURIComponent(keyId)}`, options);
  }
}
