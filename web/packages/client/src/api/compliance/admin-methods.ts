import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { adminUserPath } from "../paths.js";
import type { LegalHold } from "../schemas.js";

/** The `AdminApi` methods for legal holds and data archives. */
export abstract class AdminComplianceMethods extends ApiBase {
  /** Downloads an archive of all data of a user. The download is recorded in the audit log. */
  archive(userId: string, options?: CallOptions): Promise<Blob> {
    return this.http.download(`${adminUserPath(userId)}/archive`, options);
  }

  /** Returns the active legal holds, newest first. */
  holds(options?: CallOptions): Promise<readonly LegalHold[]> {
    return this.http.list("/admin/holds", "holds", options);
  }

  /** Creates a legal hold. It preserves a room's or a user's messages even if they are deleted. */
  hold(
    subject: ({ readonly roomId: string } | { readonly userId: string }) & {
      readonly reason: string;
    },
    options?: CallOptions,
  ): Promise<LegalHold> {
    return this.http.post("/admin/holds", toWire(subject), options);
  }

  releaseHold(holdId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(holdPath(holdId), options);
  }

  /**
   * Downloads the data under a hold, including data that users can no longer see. The download is
   * recorded in the audit log.
   */
  archiveOfHold(holdId: string, options?: CallOptions): Promise<Blob> {
    return this.http.download(`${holdPath(holdId)}/archive`, options);
  }
}

function holdPath(holdId: string): string {
  return `/admin/holds/${encodeURIComponent(holdId)}`;
}
