export interface UploadOptions extends CallOptions {
  readonly name?: string | undefined;
  /** Called with the number of bytes sent. Only supported in browsers. */
  readonly onProgress?: ((sentBytes: number) => void) | undefined;
  /**
   * Called with the id of a resumable upload. Pass the id as `upload` within a day of the last byte
   * to resume, even from another process.
   */
  readonly onUpload?: ((upload: string) => void) | undefined;
  /** The id of an earlier upload of the same file to the same room, to be resumed. */
  readonly upload?: string | undefined;
}

export interface DownloadOptions extends CallOptions {
  /** Called with the number of bytes received. */
  readonly onProgress?: ((receivedBytes: number) => void) | undefined;
}

export interface PageRange {
  readonly limit?: number | undefined;
  /** The `nextCursor` of the previous page. */
  readonly cursor?: string | undefined;
}

export interface CallOptions {
  /** Aborts the call, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}
