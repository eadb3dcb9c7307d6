import { withQuery } from "../../http/http-client.js";
import type { DownloadOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";

/** The `KodamaApi` methods for exports. */
export abstract class ImportExportMethods extends ApiBase {
  /** Downloads all messages and files of a room as a ZIP archive. */
  exportRoom(
    roomId: string,
    format: "html" | "mattermost" | "kodama",
    options?: DownloadOptions,
  ): Promise<Blob> {
    return this.http.download(withQuery(`${roomPath(roomId)}/export`, { format }), options);
  }
}
