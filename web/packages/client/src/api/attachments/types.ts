/** A file of a room. */
export interface Attachment {
  readonly fileId: string;
  /** As people see it, never a path. */
  readonly name: string;
  /** What its bytes are. */
  readonly contentType: string;
  /** In bytes. */
  readonly size: number;
  /** In pixels, as shown; of what can be looked at. */
  readonly width?: number;
  readonly height?: number;
  readonly durationMs?: number;
  /** How wide the smaller pictures of it are. */
  readonly preview?: readonly number[];
}

/** How much room files take. */
export interface StoredFiles {
  readonly filesCount: number;
  readonly filesBytes: number;
  /** How many bytes there may be; absent for any number. */
  readonly quota?: number;
}

/** A file in the list of its room. */
export interface SentFile extends Attachment {
  /** The message that has it. */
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
  /** A path on the server, or complete. */
  readonly url: string;
  /** Of the smallest preview. */
  readonly previewUrl?: string;
  readonly expiresAt: string;
}
