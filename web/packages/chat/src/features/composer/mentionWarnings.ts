import type { Message, User } from "@kodama/client";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Chat } from "../../chat/chat";

/** The oldest warnings are dropped beyond this number. */
const MAX_WARNINGS = 50;

/** A message of this user that mentions another user without notifying them. */
export interface MentionWarning {
  readonly message: Message;
  readonly user: User;
}

type Warnings = StoreApi<readonly MentionWarning[]>;

const stores = new WeakMap<Chat, Warnings>();

/**
 * Returns the warnings about messages that were sent or edited in this tab. They last until the chat
 * ends, so a message that is delivered after its room was closed still gets one.
 */
export function mentionWarningsOf(chat: Chat): Warnings {
  const store = stores.get(chat) ?? watch(chat);
  stores.set(chat, store);
  return store;
}

/** Loads the tokenizer only for a text that may have a mention. */
async function findMissed(chat: Chat, message: Message): Promise<readonly User[]> {
  if (!/[@＠]/.test(message.content)) {
    return [];
  }
  const { missedMentions } = await import("./missedMentions");
  return missedMentions(message, (...query) => chat.users.find(...query));
}

function watch(chat: Chat): Warnings {
  const { client } = chat;
  const store = createStore<readonly MentionWarning[]>(() => []);
  /** The client ids of the messages sent here, and the positions of those edited here. */
  const own = new Set(client.outbox.get().map(({ clientId }) => clientId));
  /** The text that was checked last, by message id. */
  const checked = new Map<string, string>();
  /** Messages whose lookup failed, to be checked after the next connect. */
  const failed = new Map<string, Message>();

  const check = async (message: Message) => {
    const { messageId, content, roomId } = message;
    if (checked.get(messageId) === content) {
      return;
    }
    checked.set(messageId, content);
    const missed = await findMissed(chat, message).catch(() => {
      checked.delete(messageId);
      failed.set(messageId, message);
      return [];
    });
    if (checked.get(messageId) !== content) {
      return;
    }
    // A newer mention of a user replaces the warning about an older one.
    const mentioned = new Set([...missed, ...(message.mentions ?? [])].map(({ userId }) => userId));
    const stored = store
      .getState()
      .filter(
        (old) =>
          old.message.messageId !== messageId &&
          !(old.message.roomId === roomId && mentioned.has(old.user.userId)),
      );
    const added = missed.map((user) => ({ message, user }));
    store.setState([...stored, ...added].slice(-MAX_WARNINGS), true);
  };
  const received = (message: Message) => {
    const { userId, clientId, roomId, seq, messageId } = message;
    if (userId === client.userId && (own.has(clientId) || own.has(`${roomId}/${seq}`))) {
      failed.delete(messageId);
      void check(message);
    }
  };
  const noteEdits = () => {
    for (const { roomId, seq, deed } of client.changes.pending.get()) {
      if (deed.kind === "edit") {
        own.add(`${roomId}/${seq}`);
      }
    }
  };

  client.on("outbox", ({ clientId }) => own.add(clientId));
  client.changes.pending.subscribe(noteEdits);
  client.on("message", received);
  client.on("changed", received);
  client.on("welcome", () => [...failed.values()].forEach(received));
  noteEdits();
  // This module loads lazily, possibly after the first message was sent.
  for (const { lastMessage } of chat.store.getState().rooms.values()) {
    if (lastMessage && Date.parse(lastMessage.timestamp) > performance.timeOrigin) {
      own.add(lastMessage.clientId);
      received(lastMessage);
    }
  }
  return store;
}
