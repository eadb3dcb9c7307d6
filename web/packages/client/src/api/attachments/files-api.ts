import { withQuery } from "../../http/http-client.js";
import type { CallOptions, DownloadOptions, PageRange, UploadOptions } from "../../http/types.js";
import { checkReadable } from "../../http/upload.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { PreviewOptions } from "../rooms/types.js";
import type { Attachment, FileLink, FilePage, StoredFiles } from "../schemas.js";

/** Files of at least this size use a resumable upload. */
const MIN_RESUMABLE_BYTES = 1 << 20;

/**
 * Uploads and downloads attachments. A file is uploaded first and then attached to a message. Until
 * then only the uploader can see it, and the server deletes it after a day.
 */
export class FilesApi extends ApiBase {
  /**
   * Uploads a file, with no overall timeout. The name defaults to that of a `File`.
   *
   * A large upload resumes after a connection failure. After about a minute without progress the
   * call rejects, and can be resumed later with the `upload` option. Rejects with a `DOMException`
   * if the file cannot be read.
   */
  async send(roomId: string, file: Blob, options: UploadOptions = {}): Promise<Attachment> {
    await checkReadable(file);
    const name = options.name ?? (file instanceof File ? file.name : undefined);
    if (file.size >= MIN_RESUMABLE_BYTES || options.upload !== undefined) {
      // If the module cannot be loaded, for example while offline, fall back to a single request.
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

  /**
   * Cancels a resumable upload, given the id from `onUpload`. The server deletes the partial data.
   */
  async giveUp(upload: string, options: CallOptions = {}): Promise<void> {
    await this.http.tus("DELETE", upload, {}, undefined, options);
  }

  /** Returns the result of a completed resumable upload, given the id from `onUpload`. */
  uploaded(upload: string, options?: CallOptions): Promise<Attachment> {
    return this.http.get(upload, options);
  }

  /** Downloads a file or, with `preview`, the image's thumbnail of that width. */
  get(
    fileId: string,
    options: DownloadOptions & { readonly preview?: number } = {},
  ): Promise<Blob> {
    return this.http.download(withQuery(`/files/${fileId}`, { preview: options.preview }), options);
  }

  /** Deletes a file that is not attached to a message. */
  remove(fileId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(`/files/${fileId}`, options);
  }

  /**
   * Returns URLs for `img`, `video` and downloads, for at most 200 files. The URLs are valid for at
   * least an hour. Files that the caller cannot access are omitted.
   */
  async links(fileIds: readonly string[], options?: PreviewOptions): Promise<readonly FileLink[]> {
    const body = { file_ids: fileIds, preview: options?.preview };
    return (await this.http.post<{ links: FileLink[] }>("/files/links", body, options)).links;
  }

  /** Returns the storage used by the caller's files in all rooms. */
  stored(options?: CallOptions): Promise<StoredFiles> {
    return this.http.get("/users/me/files", options);
  }

  /** Returns a page of a room's files, newest message first. */
  list(roomId: string, range: PageRange = {}, options?: PreviewOptions): Promise<FilePage> {
    return this.http.get(
      withQuery(filesPath(roomId), { ...range, preview: options?.preview ? "true" : undefined }),
      options,
    );
  }
}

function filesPath(roomId: string): string {
  return `${roomPath(roomId)}/files`;
}
