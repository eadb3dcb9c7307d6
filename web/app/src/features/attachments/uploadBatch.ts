import type { Attachment, ExceededQuota, SendOptions } from "@kodama/client";

/** A file that is being uploaded, or is uploaded and waiting for its message. */
export interface Upload {
  readonly id: string;
  readonly file: File;
  readonly sentBytes: number;
  /** The server's ID of the resumable upload. */
  readonly upload?: string;
  /** Set once the upload is complete. */
  readonly attachment?: Attachment;
  readonly arrivedAtMs?: number;
  /** Why the upload failed. */
  readonly failure?: "tooLarge" | "full" | "refused";
  /** The exceeded quota, if the failure is `full`. */
  readonly quota?: ExceededQuota | undefined;
  /** Whether the file is not persisted and would be lost when the page closes. */
  readonly isMemoryOnly?: boolean;
}

/** A message that is sent automatically once its files are uploaded. */
export interface PendingMessage {
  readonly content: string;
  readonly options: Pick<SendOptions, "quoteSeq" | "threadSeq" | "inRoom" | "confirm">;
  /** The number of attached files. */
  readonly count: number;
  /** Prevents a duplicate if another tab sends the same message. */
  readonly clientId: string;
}

/** The pending uploads and message of a room or thread. */
export interface UploadBatch {
  readonly roomId: string;
  readonly uploads: readonly Upload[];
  readonly message?: PendingMessage | undefined;
}
