import type { Attachment, ExceededQuota } from "@kodama/client";
import { messageOfUpload, type QueuedMessage } from "./queuedMessages";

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
  /**
   * Whether the attachment was added to the draft or to a queued message. If neither has it, it was
   * sent or removed.
   */
  readonly isInDraft?: boolean;
  /** Why the upload failed. `lost` means that a reload has dropped the file's content. */
  readonly failure?: "tooLarge" | "full" | "refused" | "lost";
  /** The server's reason for the last failed attempt, even if the upload is being retried. */
  readonly reason?: string | undefined;
  /** The exceeded quota, if the failure is `full`. */
  readonly quota?: ExceededQuota | undefined;
  /** Whether the file is not persisted and would be lost when the page closes. */
  readonly isMemoryOnly?: boolean;
}

/** The uploads of a room or thread, for its draft and for its queued messages. */
export interface UploadBatch {
  readonly roomId: string;
  readonly uploads: readonly Upload[];
}

/**
 * The files in a composer: those from other tabs and devices, which have no content here, and then
 * this tab's uploads that belong to no queued message.
 */
export function composerFiles(
  batch: UploadBatch | undefined,
  queued: readonly QueuedMessage[],
  files: readonly Attachment[] = [],
): readonly Upload[] {
  const uploads = batch?.uploads.filter(({ id }) => !messageOfUpload(queued, id)) ?? [];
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

export function withoutUploads(batch: UploadBatch, ids: readonly string[]): UploadBatch {
  return { ...batch, uploads: batch.uploads.filter(({ id }) => !ids.includes(id)) };
}
