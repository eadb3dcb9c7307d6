import type { Chat } from "./chat";

/** Returns a function that creates one value for each chat on first use, and then returns that value. */
export function perChat<T>(create: (chat: Chat) => T): (chat: Chat) => T {
  const values = new WeakMap<Chat, T>();
  return (chat) => {
    const value = values.get(chat) ?? create(chat);
    values.set(chat, value);
    return value;
  };
}
