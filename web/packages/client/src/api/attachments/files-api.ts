import { withQuery } from "../../http/http-client.js";
import type { CallOptions, DownloadOptions, PageRange, UploadOptions } from "../../http/types.js";
import { checkReadable } from "../../http/upload.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { Attachment, FileLink, FilePage, StoredFiles } from "./types.js";

/** From here on a file is worth more than one request. */
const MIN_RESUMABLE_BYTES = 1 << 20;

/**
 * Files of rooms. One is sent first, and then taken up by a message; until then only its sender sees
 * it, and after a day without a message it is gone.
 */
export class FilesApi extends ApiBase {
  /**
   * Sends a file, however long that takes; without a name, under that of a `File`. A large one goes on
   * where it stopped when its connection breaks, for as long as something arrives within a minute or so;
   * then this rejects, and `upload` goes on later. Rejects with a `DOMException` if the file cannot be read.
   */
  async send(roomId: string, file: Blob, options: UploadOptions = {}): Promise<Attachment> {
    await checkReadable(file);
    const name = options.name ?? (file instanceof File ? file.name : undefined);
    if (file.size >= MIN_RESUMABLE_BYTES || options.upload !== undefined) {
      // What cannot be loaded now, as without a connection, is not worth failing for: then it is one request.
      const resumable = await import("./resumable-upload.js").catch(() => undefined);
      const upload = await resumable?.uploadResumably(this.http, roomId, file, name ?? "", options);
      if (upload !== undefined) {
        return this.uploaded(upload, options);
      }
    }
    try {
      return await this.http.upload(withQuery(filesPath(roomId), { name }), file, options);
    } catch (error) {
      await checkReadable(file);
      throw error;
    }
  }

  /** Has the server forget what has arrived of a file, by what `onUpload` told. */
  async giveUp(upload: string, options: CallOptions = {}): Promise<void> {
    await this.http.tus("DELETE", upload, {}, undefined, options);
  }

  /** What a file became that `onUpload` told of, once all of it has arrived. */
  uploaded(upload: string, options?: CallOptions): Promise<Attachment> {
    return this.http.get(upload, options);
  }

  /** Reads a file, or of a picture the preview that is so wide. */
  get(
    fileId: string,
    options: DownloadOptions & { readonly preview?: number } = {},
  ): Promise<Blob> {
    return this.http.download(withQuery(`/files/${fileId}`, { preview: options.preview }), options);
  }

  /** Takes back one that no message has. */
  remove(fileId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(`/files/${fileId}`, options);
  }

  /**
   * Addresses for `img`, `video` and downloads, good for an hour at least; at most 200. What the caller
   * may not see is left out.
   */
  async links(fileIds: readonly string[], options?: CallOptions): Promise<readonly FileLink[]> {
    const body = { file_ids: fileIds };
    return (await this.http.post<{ links: FileLink[] }>("/files/links", body, options)).links;
  }

  /** How much room the caller's files take, in all rooms. */
  stored(options?: CallOptions): Promise<StoredFiles> {
    return this.http.get("/users/me/files", options);
  }

  /** Those of the newest message first. */
  list(roomId: string, range: PageRange = {}, options?: CallOptions): Promise<FilePage> {
    return this.http.get(withQuery(filesPath(roomId), { ...range }), options);
  }
}

function filesPath(roomId: string): string {
  return `${roomPath(roomId)}/files`;
}
