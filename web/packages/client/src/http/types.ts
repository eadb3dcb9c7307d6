/** What a file does not fit in: all that the server keeps, or what its sender may. */
export interface ExceededQuota {
  readonly of: "server" | "person";
  readonly bytes: number;
  readonly left: number;
}

export interface UploadOptions extends CallOptions {
  readonly name?: string | undefined;
  /** Hears how many bytes have gone, in browsers. */
  readonly onProgress?: ((sentBytes: number) => void) | undefined;
  /**
   * Hears under what name the server keeps a large file while it arrives. Given again as `upload`, within
   * a day of the last byte, it goes on where it stopped, perhaps in another process.
   */
  readonly onUpload?: ((upload: string) => void) | undefined;
  /** Of an earlier attempt to send the same file to the same room. */
  readonly upload?: string | undefined;
}

export interface DownloadOptions extends CallOptions {
  /** Hears how many bytes have come. */
  readonly onProgress?: ((receivedBytes: number) => void) | undefined;
}

export interface PageRange {
  readonly limit?: number | undefined;
  /** The `nextCursor` of the page before. */
  readonly cursor?: string | undefined;
}

export interface CallOptions {
  /** Gives the call up; it then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}
