import { type CustomEmoji, NetworkError, ProblemError } from "@kodama/client";
import { useEffect } from "react";
import { createStore, type StoreApi, useStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { shortcodesIn } from "../../markdown/shortcodes";
import { fold } from "../../text/fold";
import type { Emoji } from "./emoji";

/** The server's own emoji, as far as this page knows. */
export interface OwnEmoji {
  readonly byName: ReadonlyMap<string, CustomEmoji>;
  readonly mayAdd: boolean;
}

/** So old may the list be where all names in a text are known, and where one is not. */
const OLD_MS = 5 * 60_000;
const YOUNG_MS = 15_000;
export const RETRY_MS = 5_000;
const NOTHING: OwnEmoji = { byName: new Map(), mayAdd: false };

const stores = new WeakMap<Chat, StoreApi<OwnEmoji>>();
/** When the server was asked last. */
const asked = new WeakMap<Chat, number>();

function storeOf(chat: Chat): StoreApi<OwnEmoji> {
  const store = stores.get(chat) ?? createStore(() => NOTHING);
  stores.set(chat, store);
  return store;
}

/** Asks the server, unless it was asked a moment ago. Retries after a temporary failure. */
export async function ask(chat: Chat, maxAgeMs: number): Promise<void> {
  const store = storeOf(chat);
  const now = Date.now();
  if (now - (asked.get(chat) ?? Number.NEGATIVE_INFINITY) < maxAgeMs) {
    return;
  }
  asked.set(chat, now);
  try {
    const { emoji, mayAdd = false } = await chat.client.api.emoji.list();
    const { byName: before, mayAdd: mightAdd } = store.getState();
    const isNew =
      emoji.length !== before.size || emoji.some(({ name, url }) => before.get(name)?.url !== url);
    if (isNew || mayAdd !== mightAdd) {
      store.setState({ byName: new Map(emoji.map((one) => [one.name, one])), mayAdd });
    }
  } catch (error) {
    if (error instanceof NetworkError || (error instanceof ProblemError && error.status >= 429)) {
      // Unless a later request has been made.
      setTimeout(() => asked.get(chat) === now && ask(chat, 0), RETRY_MS);
    }
  }
}

/** The same after this person has changed them. */
export function askAgain(chat: Chat): Promise<void> {
  return ask(chat, 0);
}

/** All of them, as they are while something that shows them is open. */
export function useOwnEmoji(isWanted = true): OwnEmoji {
  const chat = useChat();
  useEffect(() => {
    if (isWanted) {
      void ask(chat, YOUNG_MS);
    }
  }, [chat, isWanted]);
  return useStore(storeOf(chat));
}

export interface Part {
  readonly text: string;
  /** What is shown in its place. */
  readonly emoji?: CustomEmoji;
}

/** A text, parted where it has emoji of the server. New ones are looked for when a name is unknown. */
export function useParts(text: string): readonly Part[] {
  const chat = useChat();
  const byName = useStore(storeOf(chat), (state) => state.byName);
  const parts = partsOf(text, byName);
  const isKnown = parts.every(
    ({ text: part, emoji }) => emoji !== undefined || shortcodesIn(part).length === 0,
  );
  const hasNames = parts.length > 1 || !isKnown;
  useEffect(() => {
    if (hasNames) {
      void ask(chat, isKnown ? OLD_MS : YOUNG_MS);
    }
  }, [chat, hasNames, isKnown]);
  return parts;
}

export function partsOf(text: string, byName: OwnEmoji["byName"]): readonly Part[] {
  const parts: Part[] = [];
  let end = 0;
  for (const { from, to, name } of shortcodesIn(text)) {
    const emoji = byName.get(name.normalize("NFKC").toLowerCase());
    if (emoji) {
      if (from > end) {
        parts.push({ text: text.slice(end, from) });
      }
      parts.push({ text: text.slice(from, to), emoji });
      end = to;
    }
  }
  return end < text.length || parts.length === 0 ? [...parts, { text: text.slice(end) }] : parts;
}

/** What a reaction or a choice stands for, where it is the name of one, with or without colons. */
export function ownIn(sign: string, byName: OwnEmoji["byName"]): CustomEmoji | undefined {
  return byName.get(sign.replace(/^:(.+):$/u, "$1").toLowerCase());
}

/** Like the others, so that they are found and chosen together. */
export function asEmoji({ name }: CustomEmoji): Emoji {
  return { sign: `:${name}:`, name, names: [name], japanese: name, words: [fold(name)] };
}
