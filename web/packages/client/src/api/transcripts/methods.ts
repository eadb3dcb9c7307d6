import { withQuery } from "../../http/http-client.js";
import { ApiBase } from "../api-base.js";
import type { PreviewOptions } from "../rooms/types.js";
import type { Transcript } from "../schemas.js";

/** The `KodamaApi` methods for the transcripts of voice messages. */
export abstract class TranscriptMethods extends ApiBase {
  /** Returns a stored transcript without calling a model. Fails with 404 if there is none. */
  getTranscript(fileId: string, options?: PreviewOptions): Promise<Transcript> {
    return this.http.get(transcriptPath(fileId, options), options);
  }

  /** Returns the stored transcript, or makes one. Repeat the call while its status is `pending`. */
  transcribeFile(fileId: string, options?: PreviewOptions): Promise<Transcript> {
    return this.http.post(transcriptPath(fileId, options), undefined, options);
  }
}

function transcriptPath(fileId: string, options: PreviewOptions | undefined): string {
  return withQuery(`/files/${encodeURIComponent(fileId)}/transcript`, {
    preview: options?.preview ? "true" : undefined,
  });
}
