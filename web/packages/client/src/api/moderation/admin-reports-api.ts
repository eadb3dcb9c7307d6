import { withQuery } from "../../http/http-client.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { MessageReport, ReportPage, ReportState } from "../schemas.js";
import type { ReportRange } from "./types.js";

/** The moderation queue of reported messages. */
export class AdminReportsApi extends ApiBase {
  list(range: ReportRange = {}, options?: CallOptions): Promise<ReportPage> {
    return this.http.get(withQuery("/admin/reports", { ...range }), options);
  }

  /** Closes or reopens a report. */
  setState(reportId: string, state: ReportState, options?: CallOptions): Promise<MessageReport> {
    return this.http.patch(reportPath(reportId), { state }, options);
  }

  /** Deletes the reported message, even if the caller is not in its room. */
  deleteMessage(reportId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(`${reportPath(reportId)}/message`, options);
  }
}

function reportPath(reportId: string): string {
  return `/admin/reports/${encodeURIComponent(reportId)}`;
}
