import type { Attachment, ExceededQuota, SendOptions } from "@kodama/client";

/** The maximum number of files per message. */
export const MAX_FILES = 10;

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
  /** Whether the attachment was added to the draft. If it is missing there, it was sent or removed. */
  readonly isInDraft?: boolean;
  /** Why the upload failed. */
  readonly failure?: "tooLarge" | "full" | "refused";
  /** The server's reason for the last failed attempt, even if the upload is being retried. */
  readonly reason?: string | undefined;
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

/** A draft's files from other tabs and devices, which have no content here, and then this tab's uploads. */
export function withDraftFiles(
  uploads: readonly Upload[] = [],
  files: readonly Attachment[] = [],
): readonly Upload[] {
  const others = files
    .filter(({ fileId }) => !uploads.some(({ attachment }) => attachment?.fileId === fileId))
    .map((attachment) => ({
      id: attachment.fileId,
      file: new File([], attachment.name),
      sentBytes: 0,
      attachment,
    }));
  return [...others, ...uploads];
}
