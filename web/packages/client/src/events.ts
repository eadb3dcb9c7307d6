import type { EphemeralMessage } from "./api/integrations/types.js";
import type { Message, User, UserPresence } from "./api/schemas.js";
import type { CallSignal, RoomCall, SignalRefusal } from "./calls/types.js";
import type { PendingChange } from "./changes/types.js";
import type {
  MarkedUnread,
  MentionStatus,
  ReadMark,
  RoomChange,
  RoomHead,
  StateChange,
  Typing,
  Welcome,
} from "./connection/types.js";
import type { OutboxEntry } from "./outbox/types.js";
import type { Gap, RestoredRoom } from "./sync/types.js";

/**
 * The events of `KodamaClient`. Listeners are called in order, in the task that handles the frame.
 */
export interface KodamaEvents {
  /**
   * The next message of a room. Each is delivered once, in `seq` order, and without gaps except
   * those that `gap` reports.
   */
  message: Message;
  /**
   * The state of a message after a change. It may be emitted twice, and changes made while
   * disconnected are not emitted. Use a `Timeline` to keep messages up to date.
   */
  changed: Message;
  /**
   * `changed` events of a room were missed, so data that is derived from them may be stale. It
   * precedes the `welcome` or `head` event that reveals the gap. Timelines catch up automatically.
   */
  changeGap: {
    readonly roomId: string;
    /** The room's revision after the gap, if it is known. Data that was read at it is current. */
    readonly lastRev?: number | undefined;
  };
  gap: Gap;
  /**
   * Emitted for each room that `focus` adds, and for all focused rooms after a reconnect. Requires
   * the option `head`.
   */
  head: RoomHead;
  /**
   * The server was restored from a backup, so previously received messages may be different or
   * missing. Reload any cached messages. The next `message` follows `lastSeq`.
   */
  restored: RestoredRoom;
  read: ReadMark;
  /** The user marked messages as unread, on another device or through the HTTP API on this one. */
  unread: MarkedUnread;
  /**
   * Precedes a live message with `groupMentions`, and a live edit of a message with those or `@all`.
   * Requires the option `mentions`.
   */
  mention: MentionStatus;
  /** Requires the feature `state`. Not repeated after a reconnect. */
  state: StateChange;
  /** The sidebar changed. Requires the feature `sidebar`. Not repeated after a reconnect. */
  sidebar: { readonly rev: number };
  /** Requires the feature `ephemeral`. Messages sent while disconnected are lost. */
  ephemeral: EphemeralMessage;
  /** `isTyping: false` is emitted automatically when an indicator expires. */
  typing: Typing;
  presence: UserPresence;
  /**
   * Updated user profiles: of all users, or with the option `profiles` of the watched ones. After a
   * reconnect, fetch the displayed users again.
   */
  people: readonly User[];
  room: RoomChange;
  /**
   * A call started, changed or ended. Requires the feature `calls`. Calls in progress are repeated
   * after a reconnect, but an end while disconnected is not. See `KodamaClient.calls`.
   */
  call: RoomCall;
  /** The signals of one sender arrive in order, at most once. */
  signal: CallSignal;
  /** The server rejected a signal from this client. */
  signalRefused: SignalRefusal;
  /** Emitted after each connect and resume. */
  welcome: Welcome;
  /** The new state of an outbox entry, after each change. */
  outbox: OutboxEntry;
  /** The server rejected a local change, and the client rolled it back. */
  refused: PendingChange;
  /** Another user changed a line of this note that a local edit also changed. The note has both versions. */
  noteConflict: Message;
  /**
   * A background failure that no call reports. The client keeps running. If the server rejected a
   * frame, `cause` is a `RefusedError`, for example `not_member` after the user lost access to a
   * room.
   */
  error: Error;
}
