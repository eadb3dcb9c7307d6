import { withQuery } from "../../http/http-client.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { ListEncoding, UserListPreview } from "../schemas.js";

/** The `AdminApi` methods for bulk invitations. */
export abstract class AdminInvitationMethods extends ApiBase {
  /** Parses a CSV user list of up to 1,000 users and 1 MiB. Changes nothing on the server. */
  previewPeople(
    list: Blob,
    options: CallOptions & { readonly encoding?: ListEncoding | undefined } = {},
  ): Promise<UserListPreview> {
    const path = withQuery("/admin/people/preview", { encoding: options.encoding });
    return this.http.post(path, list, options);
  }
}
