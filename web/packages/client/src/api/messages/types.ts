import type { Attachment } from "../attachments/types.js";

/** Where a message belongs, besides its place in the room. What is absent has nothing to say. */
export interface Placement {
  /** The message of this room that it answers. */
  readonly quoteSeq?: number | undefined;
  /** The message that begins the thread in which it stands. */
  readonly threadSeq?: number | undefined;
  /** Whether the room shows this message of a thread too. */
  readonly inRoom?: boolean | undefined;
  /** It is not unread, and rings no phone. */
  readonly quiet?: boolean | undefined;
}

export interface Message extends Placement {
  readonly roomId: string;
  /** The place in its room: 1, 2, 3 … without gaps, the same for everyone. */
  readonly seq: number;
  readonly messageId: string;
  /** The sender. */
  readonly userId: string;
  /** The UUID its sender gave it; with `userId` it identifies the message in its room. */
  readonly clientId: string;
  readonly content: string;
  /** `text` unless the sender said otherwise; `deleted` when nothing is left of it. */
  readonly messageType: string;
  readonly timestamp: string;
  /** Of its last change; absent when there was none. The state with the higher one holds. */
  readonly rev?: number;
  readonly editedAt?: string;
  readonly pinnedAt?: string;
  /** In the order of their first use. */
  readonly reactions?: readonly Reaction[];
  /** Who is named where in the text. */
  readonly mentions?: readonly Mention[];
  /** On a message that begins a thread. */
  readonly replies?: Replies;
  /** What it has besides its text. */
  readonly files?: readonly Attachment[];
  /** What people can press below it, at most 5. */
  readonly buttons?: readonly MessageButton[];
}

/** Below the message of a program, which hears who presses it. */
export interface MessageButton {
  /** 1 to 64 characters, as the label. */
  readonly id: string;
  readonly label: string;
  readonly style?: "primary" | "danger";
}

export interface Replies {
  /** Without those that were deleted. */
  readonly count: number;
  readonly lastSeq: number;
  readonly lastAt: string;
  /** The last three who answered, the last first. */
  readonly userIds: readonly string[];
}

/** A name in a text, in Unicode code points: from the first to before the last. */
export interface Mention {
  readonly from: number;
  readonly to: number;
  /** Absent for `@all`. */
  readonly userId?: string;
}

export interface Reaction {
  /** An emoji or a word. */
  readonly reaction: string;
  readonly count: number;
  /** The last three, the last first. */
  readonly userIds: readonly string[];
  /** Whether it is one's own; absent where it is not said. */
  readonly mine?: boolean;
}

/** `nextCursor` goes on with the one reaction that was asked for. */
export interface ReactorPage {
  readonly reactions: readonly Omit<Reaction, "mine">[];
  readonly nextCursor?: string;
}

/** Ascending by `rev`; the caller then stands at `rev`. */
export interface ChangePage {
  readonly messages: readonly Message[];
  readonly rev: number;
  readonly hasMore: boolean;
}

export interface ChangeRange {
  readonly afterRev: number;
  /** Leaves out older messages. */
  readonly minSeq?: number | undefined;
  /** 1 to 200, default 50. */
  readonly limit?: number | undefined;
}

/** Ascending by `seq`; `hasMore` in the direction that was asked for. */
export interface MessagePage {
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  /** Up to which change of the room the messages are as they are now. */
  readonly rev?: number;
  /** Only with `aroundSeq`, as is `hasAfter`. */
  readonly hasBefore?: boolean;
  readonly hasAfter?: boolean;
}

/** A message that is as safe as an `ack` on a live connection makes it. */
export interface Accepted {
  readonly clientId: string;
  readonly status: "accepted";
  readonly timestamp: string;
}

/** What a device has acknowledged in a room (`curMaxSeq`), and what exists. */
export interface DeviceCursor {
  readonly roomId: string;
  readonly curMaxSeq: number;
  readonly lastSeq: number;
}

export interface NewMessage extends Placement {
  /** A UUID; repeat the call with the same one until it succeeds: the message appears once. */
  readonly clientId: string;
  /** 1 to 4000 Unicode code points; may be empty where there are files. */
  readonly content: string;
  /** Default `text`. */
  readonly messageType?: string | undefined;
  /** Sent to the room before, for no other message; at most ten. */
  readonly fileIds?: readonly string[] | undefined;
  /** At most 5; for bots alone. */
  readonly buttons?: readonly MessageButton[] | undefined;
}

/** Which page of history: after a `seq`, before one, or (with neither) the newest. */
export interface HistoryRange {
  readonly afterSeq?: number | undefined;
  readonly beforeSeq?: number | undefined;
  /** Messages around this one; stands alone. */
  readonly aroundSeq?: number | undefined;
  /** Only the replies in the thread that this message begins. */
  readonly threadSeq?: number | undefined;
  /** Leaves out what only its thread shows. */
  readonly inRoom?: true | undefined;
  /** 1 to 200, default 50. */
  readonly limit?: number | undefined;
}

/** Messages of several rooms; `nextCursor` is absent on the last page. */
export interface MessageList {
  readonly messages: readonly Message[];
  readonly nextCursor?: string;
}

/** A thread as its reader sees it in a list. */
export interface FollowedThread {
  /** The message that begins it. */
  readonly message: Message;
  /** Replies of others that the reader has not read. */
  readonly unread: number;
  readonly readSeq: number;
}

/** `nextCursor` is absent on the last page. */
export interface ThreadPage {
  readonly threads: readonly FollowedThread[];
  readonly nextCursor?: string;
}
