/** A file that was uploaded to a room. */
export interface Attachment {
  readonly fileId: string;
  /** The display name; never a path. */
  readonly name: string;
  /** The media type of the content. */
  readonly contentType: string;
  /** In bytes. */
  readonly size: number;
  /** The display size in pixels; only for visual media. */
  readonly width?: number;
  readonly height?: number;
  readonly durationMs?: number;
  /** The widths of the available thumbnails. */
  readonly preview?: readonly number[];
}

/** Storage usage. */
export interface StoredFiles {
  readonly filesCount: number;
  readonly filesBytes: number;
  /** The quota in bytes; absent if there is no limit. */
  readonly quota?: number;
}

/** An entry in a room's file list. */
export interface SentFile extends Attachment {
  /** The message that the file is attached to. */
  readonly seq: number;
  readonly userId: string;
  readonly timestamp: string;
}

export interface FilePage {
  readonly files: readonly SentFile[];
  readonly nextCursor?: string;
}

export interface FileLink {
  readonly fileId: string;
  /** A path on the server or an absolute URL. */
  readonly url: string;
  /** The URL of the smallest thumbnail. */
  readonly previewUrl?: string;
  readonly expiresAt: string;
}

/** The result of a test of the virus scanner. */
export interface ScannerTestResult {
  readonly ok: boolean;
  /** What failed and what to check. Empty on success. */
  readonly detail: string;
  /** Whether clamd reports files that exceed its limits, instead of passing them. */
  readonly reportsLimits: boolean;
}
