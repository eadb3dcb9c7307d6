import type { Message } from "./api/messages/types.js";
import type { User, UserPresence } from "./api/users/types.js";
import type { PendingChange } from "./changes/types.js";
import type {
  MarkedUnread,
  ReadMark,
  RoomChange,
  StateChange,
  Typing,
  Welcome,
} from "./connection/types.js";
import type { OutboxEntry } from "./outbox/types.js";
import type { Gap, RestoredRoom } from "./sync/types.js";

/** What a client tells its listeners; each call comes in a task of its own connection, in order. */
export interface KodamaEvents {
  /** The next message of a room: strictly by `seq`, none left out (but see `gap`), each once. */
  message: Message;
  /**
   * A message as it is after a change, while connected. It may come twice, and not at all after an
   * absence: a `Timeline` keeps its messages as they are now.
   */
  changed: Message;
  gap: Gap;
  /**
   * From some place on, other messages stand there than were heard, or none: whoever keeps messages
   * reads them again. The next `message` comes after `lastSeq`.
   */
  restored: RestoredRoom;
  read: ReadMark;
  /** On another device, or by the HTTP API on this one. */
  unread: MarkedUnread;
  /** Requires the feature `state`. Not repeated after a reconnect. */
  state: StateChange;
  /** `isTyping: false` comes by itself when nothing was heard for a while. */
  typing: Typing;
  presence: UserPresence;
  /** How some users look from now on; those that are shown are to be read anew after an absence. */
  people: readonly User[];
  room: RoomChange;
  /** After each connect and resume. */
  welcome: Welcome;
  /** After each change of an entry, with what it is now. */
  outbox: OutboxEntry;
  /** The server does not take a change that was made here: the message is as before. */
  refused: PendingChange;
  /**
   * Something failed that no call tells; the client goes on. What the server refused has a
   * `RefusedError` as its cause: `not_member` where a room has just ended for this user.
   */
  error: Error;
}
