import type { Attachment, ExceededQuota, SendOptions } from "@kodama/client";

/** A file on its way to the room, or there and waiting for its message. */
export interface Upload {
  readonly id: string;
  readonly file: File;
  readonly sentBytes: number;
  /** What the server calls it while it arrives. */
  readonly upload?: string;
  /** Once the server has it. */
  readonly attachment?: Attachment;
  readonly arrivedAtMs?: number;
  /** Why it will not arrive. */
  readonly failure?: "tooLarge" | "full" | "refused";
  /** With `full`, what it does not fit in. */
  readonly quota?: ExceededQuota | undefined;
  /** It would be lost with this page. */
  readonly isMemoryOnly?: boolean;
}

/** A message that goes by itself once its files have arrived. */
export interface PendingMessage {
  readonly content: string;
  readonly options: Pick<SendOptions, "quoteSeq" | "threadSeq" | "inRoom">;
  /** How many files it goes with. */
  readonly count: number;
  /** With the same, another page sends no second one. */
  readonly clientId: string;
}

/** What is to be sent at a place: in a room, or in a thread of it. */
export interface UploadBatch {
  readonly roomId: string;
  readonly uploads: readonly Upload[];
  readonly message?: PendingMessage | undefined;
}
