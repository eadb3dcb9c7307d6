import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  ConfigValues,
  MailboxAddressPage,
  MailboxAlias,
  MailboxStatus,
  MailboxTestResult,
} from "../schemas.js";

/** The `AdminApi` methods for incoming email. */
export abstract class AdminMailboxMethods extends ApiBase {
  getMailbox(options?: CallOptions): Promise<MailboxStatus> {
    return this.http.get("/admin/mailbox", options);
  }

  /** Tests the IMAP settings with unsaved values. */
  testMailbox(
    change: { readonly values: ConfigValues },
    options?: CallOptions,
  ): Promise<MailboxTestResult> {
    return this.http.post("/admin/mailbox/test", toWire(change), options);
  }

  /** Returns the email addresses of all rooms, without their secrets. */
  listMailboxAddresses(
    range: { readonly after?: string | undefined; readonly limit?: number | undefined } = {},
    options?: CallOptions,
  ): Promise<MailboxAddressPage> {
    return this.http.get(withQuery("/admin/mailbox/addresses", range), options);
  }

  setMailboxAlias(addressId: string, alias: MailboxAlias, options?: CallOptions): Promise<void> {
    return this.http.put(aliasPath(addressId), toWire(alias), options);
  }

  removeMailboxAlias(addressId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(aliasPath(addressId), options);
  }
}

function aliasPath(addressId: string): string {
  return `/admin/mailbox/addresses/${encodeURIComponent(addressId)}/alias`;
}
