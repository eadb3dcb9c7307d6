import type { Attachment } from "../attachments/types.js";

/** A poll that may be incomplete. */
export interface DraftPoll {
  /** Absent if the draft's content is the question. */
  readonly question?: string | undefined;
  readonly options: readonly string[];
  readonly multiple: boolean;
  readonly anonymous: boolean;
}

interface DraftFields {
  readonly roomId: string;
  /** The root message, in the draft of a thread. */
  readonly threadSeq?: number | undefined;
  /** The revision, or 0 if there is no draft. */
  readonly rev: number;
  readonly content: string;
  readonly quoteSeq?: number | undefined;
  readonly inRoom?: boolean | undefined;
  readonly confirm?: boolean | undefined;
  readonly poll?: DraftPoll | undefined;
}

/** The caller's unsent message in a room or thread. */
export interface Draft extends DraftFields {
  readonly files: readonly Attachment[];
}

/** A new version of the draft with the revision `rev`. */
export interface DraftUpdate extends DraftFields {
  /** The caller's unsent files in this room. They do not expire while the draft has them. */
  readonly fileIds?: readonly string[] | undefined;
  readonly deviceId?: string | undefined;
  /** Increases with each write of `deviceId`. The server recognizes a retry by it. */
  readonly writeSeq?: number | undefined;
}

export interface DraftList {
  readonly drafts: readonly Draft[];
}
