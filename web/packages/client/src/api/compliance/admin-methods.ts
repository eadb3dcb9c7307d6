import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { adminUserPath } from "../paths.js";
import type { LegalHold } from "./types.js";

/** The `AdminApi` methods for legal holds and data archives. */
export abstract class AdminComplianceMethods extends ApiBase {
  /** All that the server has of a person; the audit log says it. */
  archive(userId: string, options?: CallOptions): Promise<Blob> {
    return this.http.download(`${adminUserPath(userId)}/archive`, options);
  }

  /** The legal holds that stand, the newest first. */
  holds(options?: CallOptions): Promise<readonly LegalHold[]> {
    return this.http.list("/admin/holds", "holds", options);
  }

  /** Keeps what a room has, or what a person writes, whatever becomes of it for others. */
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

  /** What is under a hold, also what nobody else sees any more; the audit log says it. */
  archiveOfHold(holdId: string, options?: CallOptions): Promise<Blob> {
    return this.http.download(`${holdPath(holdId)}/archive`, options);
  }
}

function holdPath(holdId: string): string {
  return `/admin/holds/${encodeURIComponent(holdId)}`;
}
