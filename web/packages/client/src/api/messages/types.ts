import type { PageRange } from "../../http/types.js";
import type { Attachment } from "../attachments/types.js";
import type { Block } from "../blocks/types.js";
import type { CallSummary } from "../calls/types.js";
import type { Confirmations, NewPoll, Poll } from "../polls/types.js";
import type { EventPage, MemberPage } from "../rooms/member-types.js";
import type { User } from "../users/types.js";

/** The optional fields that relate a message to a quote or a thread, or make it silent. */
export interface Placement {
  /** The quoted message, in the same room. */
  readonly quoteSeq?: number | undefined;
  /** The root message of the thread that this message belongs to. */
  readonly threadSeq?: number | undefined;
  /** Whether this thread reply is also shown in the room. */
  readonly inRoom?: boolean | undefined;
  /** Whether the message is silent: it does not count as unread and triggers no notification. */
  readonly quiet?: boolean | undefined;
}

/** The optional fields that add a poll, a confirmation request or a forward to an outgoing message. */
export interface SendExtras {
  /** The content is then the question. */
  readonly poll?: NewPoll | undefined;
  /** Whether to ask the members to confirm the message. */
  readonly confirm?: boolean | undefined;
  /** The `text` or `file` message to forward. The content is then an optional comment. */
  readonly forward?: Pick<Message, "roomId" | "seq"> | undefined;
}

export interface Message extends Placement {
  readonly roomId: string;
  /** The sequence number in the room: 1, 2, 3 … without gaps, and the same for all users. */
  readonly seq: number;
  readonly messageId: string;
  /** The sender. */
  readonly userId: string;
  /**
   * The UUID chosen by the sender. Together with `userId`, it identifies the message in its room.
   */
  readonly clientId: string;
  readonly content: string;
  /** `text` unless the sender set another type; `deleted` for a deleted message. */
  readonly messageType: string;
  readonly timestamp: string;
  /**
   * The revision of the last change; absent if the message never changed. The higher `rev` wins.
   */
  readonly rev?: number;
  readonly editedAt?: string;
  readonly pinnedAt?: string;
  /** Ordered by first use. */
  readonly reactions?: readonly Reaction[];
  /** The mentions in the text. */
  readonly mentions?: readonly Mention[];
  /** The `@handle` and `@here` mentions in the text. */
  readonly groupMentions?: readonly GroupMention[];
  /** The thread summary; only on the root message of a thread. */
  readonly replies?: Replies;
  /** The attachments. */
  readonly files?: readonly Attachment[];
  /** The buttons below the message; at most 5. */
  readonly buttons?: readonly MessageButton[];
  /** The layout of a bot's message. It replaces `content` and `buttons`, which are the fallback. */
  readonly blocks?: readonly Block[];
  readonly poll?: Poll;
  /** Present if the author asked for confirmation. */
  readonly confirmations?: Confirmations;
  /** If the sender added no comment, `content` equals `forwarded.content`. */
  readonly forwarded?: Forwarded;
  /** Up to three link previews. The server adds them in a later change. */
  readonly links?: readonly LinkPreview[];
  /** Present if the server posted this message at the end of a call. */
  readonly call?: CallSummary;
  /** Whether a bot is still writing. `content` is then a placeholder; see `StreamReader`. */
  readonly streaming?: boolean;
  /** Whether the server ended the stream because the bot did not finish it. */
  readonly interrupted?: boolean;
}

/** A copy of a forwarded message. `userId`, `roomId` and `seq` are present only from a channel. */
export interface Forwarded {
  readonly timestamp: string;
  readonly content: string;
  readonly files?: readonly Attachment[];
  readonly userId?: string;
  readonly roomId?: string;
  readonly seq?: number;
}

/** The fields come from another website. Display them as plain text. */
export interface LinkPreview {
  readonly url: string;
  readonly title?: string;
  readonly description?: string;
  readonly site?: string;
  /** The server's copy of the image. Resolve it against `KodamaApi.baseUrl`. */
  readonly imageUrl?: string;
}

export type ReaderState = "read" | "unread" | "confirmed" | "unconfirmed";

/** `count` is the total on all pages. `nextCursor` is absent on the last page. */
export interface ReaderPage {
  readonly users: readonly User[];
  readonly count: number;
  readonly nextCursor?: string;
}

/** A button below a message of a bot or webhook. The server reports presses to that integration. */
export interface MessageButton {
  /** 1 to 64 characters, like `label`. */
  readonly id: string;
  readonly label: string;
  readonly style?: "primary" | "danger";
}

export interface Replies {
  /** Excludes deleted replies. */
  readonly count: number;
  readonly lastSeq: number;
  readonly lastAt: string;
  /** The last three users who replied, most recent first. */
  readonly userIds: readonly string[];
}

/** The range of a mention in Unicode code points. `from` is inclusive and `to` is exclusive. */
export interface Mention {
  readonly from: number;
  readonly to: number;
  /** Absent for `@all`. */
  readonly userId?: string;
}

/** The range of a user group's `@handle` or of `@here`, measured as in `Mention`. */
export interface GroupMention {
  readonly from: number;
  readonly to: number;
  /** Absent for `@here`. */
  readonly groupId?: string;
  readonly here?: true;
}

export interface Reaction {
  /** An emoji or a word. */
  readonly reaction: string;
  readonly count: number;
  /** The last three users who reacted, most recent first. */
  readonly userIds: readonly string[];
  /** Whether the caller added this reaction; absent if the server did not specify it. */
  readonly mine?: boolean;
}

/** The users who reacted. `nextCursor` continues the list of the requested reaction. */
export interface ReactorPage {
  readonly reactions: readonly Omit<Reaction, "mine">[];
  readonly nextCursor?: string;
}

/** Changed messages in ascending order of `rev`. After applying them, the caller is at `rev`. */
export interface ChangePage {
  readonly messages: readonly Message[];
  readonly rev: number;
  readonly hasMore: boolean;
}

export interface ChangeRange {
  readonly afterRev: number;
  /** Excludes messages with a lower `seq`. */
  readonly minSeq?: number | undefined;
  /** 1 to 200, default 50. */
  readonly limit?: number | undefined;
}

/** Messages in ascending order of `seq`. `hasMore` refers to the requested direction. */
export interface MessagePage {
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  /** The room revision up to which the messages are current. */
  readonly rev?: number;
  /** `hasBefore` and `hasAfter` are present only with `aroundSeq`. */
  readonly hasBefore?: boolean;
  readonly hasAfter?: boolean;
  /** The parts that `include` requested. Older servers omit the field. */
  readonly included?: HistoryParts;
}

/** Other state of a room, returned with a page of its history. */
export interface HistoryParts {
  /** The version of the members and events, read before them. Compare it only for equality. */
  readonly stateRev: string;
  /** The first 100 members. */
  readonly members?: MemberPage;
  readonly pins?: { readonly messages: readonly Message[] };
  /** The latest 100 events. */
  readonly events?: EventPage;
  /** The authors of the page who are not in `members`. */
  readonly authors?: { readonly users: readonly User[] };
}

export type HistoryPart = Exclude<keyof HistoryParts, "stateRev">;

/** An accepted message, with the same durability guarantee as an `ack` on the WebSocket. */
export interface Accepted {
  readonly clientId: string;
  readonly status: "accepted";
  readonly timestamp: string;
}

/**
 * The `seq` that a device has acknowledged in a room (`curMaxSeq`), and the room's newest `seq`.
 */
export interface DeviceCursor {
  readonly roomId: string;
  readonly curMaxSeq: number;
  readonly lastSeq: number;
}

export interface NewMessage extends Placement, SendExtras {
  /** A UUID. Retry with the same id until the call succeeds; the message is stored only once. */
  readonly clientId: string;
  /** 1 to 4,000 Unicode code points. May be empty with `fileIds` or `forward`. */
  readonly content: string;
  /** Default `text`. */
  readonly messageType?: string | undefined;
  /** At most 10 files that were uploaded to the room and are not attached to another message. */
  readonly fileIds?: readonly string[] | undefined;
  /** At most 5. Only bots can send buttons. */
  readonly buttons?: readonly MessageButton[] | undefined;
}

/** Selects a page of history: after a `seq`, before a `seq`, or by default the newest page. */
export interface HistoryRange {
  readonly afterSeq?: number | undefined;
  readonly beforeSeq?: number | undefined;
  /** Selects the messages around this one. Cannot be combined with `afterSeq` or `beforeSeq`. */
  readonly aroundSeq?: number | undefined;
  /** Starts at the first message at or after this time. Cannot be combined with a position. */
  readonly fromTime?: string | undefined;
  /** Selects only the replies to this root message. */
  readonly threadSeq?: number | undefined;
  /** Excludes replies that are shown only in their thread. */
  readonly inRoom?: true | undefined;
  /** The parts to return in `included`. */
  readonly include?: readonly HistoryPart[] | undefined;
  /** 1 to 200, default 50. */
  readonly limit?: number | undefined;
}

/** Messages of several rooms; `nextCursor` is absent on the last page. */
export interface MessageList {
  readonly messages: readonly Message[];
  readonly nextCursor?: string;
}

/** An entry in the caller's thread list. */
export interface FollowedThread {
  /** The root message. */
  readonly message: Message;
  /** The number of unread replies from other users. */
  readonly unread: number;
  readonly readSeq: number;
}

/** `nextCursor` is absent on the last page. */
export interface ThreadPage {
  readonly threads: readonly FollowedThread[];
  readonly nextCursor?: string;
}

export interface ThreadRange extends PageRange {
  /** Returns only the threads of this room. Older servers ignore it. */
  readonly roomId?: string | undefined;
}
