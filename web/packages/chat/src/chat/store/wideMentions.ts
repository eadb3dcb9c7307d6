import type { MentionStatus, Message, StateChange } from "@kodama/client";
import { MAX_UNREAD_MENTIONS, mentionsMany } from "./mentions";
import type { ChatParts, ReadTracker } from "./readTracker";
import { withMention, withoutMention, withUpdate } from "./rooms";

const MAX_REMEMBERED = 200;

const keyOf = ({ roomId, seq }: Pick<Message, "roomId" | "seq">) => `${roomId} ${seq}`;

/**
 * Follows the messages with `@all`, `@here` or a group's handle without a request, which every member
 * of the room would send at the same time. The server's `mention` frames precede these messages.
 */
export class WideMentions {
  readonly #chat: ChatParts & { readonly reads: ReadTracker };
  /** The frames whose message or change has not arrived yet. */
  readonly #announced = new Map<string, MentionStatus & { isOvertaken?: boolean }>();
  /** The latest state of the messages that arrived most recently. */
  readonly #recent = new Map<string, Message>();
  /** By room: the revision up to which changes, and so their frames, were missed. */
  readonly #gaps = new Map<string, number>();

  constructor(chat: ChatParts & { readonly reads: ReadTracker }) {
    this.#chat = chat;
  }

  /** Returns the functions that stop listening. */
  listen(): (() => void)[] {
    const { client } = this.#chat;
    return [
      client.on("welcome", () => {
        this.#announced.clear();
        this.#recent.clear();
        this.#gaps.clear();
      }),
      client.on("restored", () => this.#recent.clear()),
      client.on("changeGap", ({ roomId, lastRev = 0 }) => this.#gaps.set(roomId, lastRev)),
      client.on("mention", (status) => this.#announced.set(keyOf(status), { ...status })),
      client.on("state", (change) => this.#onState(change)),
    ];
  }

  /**
   * Applies the frame that preceded a message or change to its room. Returns whether the message
   * mentions the user, or undefined if there was no frame.
   */
  applyAnnounced(message: Message): boolean | undefined {
    const { store, rooms, reads } = this.#chat;
    const announced = this.#announced.get(keyOf(message));
    if (!announced) {
      return undefined;
    }
    this.#announced.delete(keyOf(message));
    const { roomId, status, isOvertaken, ...mention } = announced;
    if (status === "unread") {
      rooms.touch(roomId);
      store.setState((state) => ({
        rooms: withUpdate(state.rooms, roomId, (room) => reads.applyTo(withMention(room, mention))),
      }));
    } else {
      this.removeUnread(roomId, mention.seq);
    }
    if (isOvertaken) {
      rooms.invalidate(roomId);
    }
    return status !== "none";
  }

  /** Whether a frame would have preceded this change if it affected the mentions. */
  isCovered(message: Message): boolean {
    const isLive = (message.rev ?? 0) > (this.#gaps.get(message.roomId) ?? 0);
    return isLive && mentionsMany(message);
  }

  /** Whether a room has had such a message, or a change of one, during this connection. */
  hasArrivedIn(roomId: string): boolean {
    return [...this.#recent.values()].some((message) => message.roomId === roomId);
  }

  /** Stores a message that mentions many users or did so before. Returns its previous state. */
  remember(message: Message, listed?: Message): Message | undefined {
    const key = keyOf(message);
    const last = this.#chat.store.getState().rooms.get(message.roomId)?.lastMessage;
    const previous =
      this.#recent.get(key) ??
      [listed, last].find((known) => known?.seq === message.seq && mentionsMany(known));
    if (previous ? (previous.rev ?? 0) < (message.rev ?? 0) : mentionsMany(message)) {
      this.#recent.set(key, message);
    }
    if (this.#recent.size > MAX_REMEMBERED) {
      this.#recent.delete(this.#recent.keys().next().value ?? key);
    }
    return previous;
  }

  /** Removes an unread mention. Only the server knows the one that moves up into a full list. */
  removeUnread(roomId: string, seq: number): void {
    const { store, rooms } = this.#chat;
    const before = store.getState().rooms;
    const next = withUpdate(before, roomId, (room) => withoutMention(room, seq));
    rooms.touch(roomId);
    if (next !== before) {
      store.setState({ rooms: next });
      if (before.get(roomId)?.mentions?.length === MAX_UNREAD_MENTIONS) {
        rooms.invalidate(roomId);
      }
    }
  }

  /** A change can be delayed by seconds, in which another device may read its mention. */
  #onState({ changed, roomId }: StateChange): void {
    for (const announced of /^(mentions|blocks|all)$/.test(changed)
      ? this.#announced.values()
      : []) {
      announced.isOvertaken ||= (roomId ?? announced.roomId) === announced.roomId;
    }
  }
}
