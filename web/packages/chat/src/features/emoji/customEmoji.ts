import { type CustomEmoji, NetworkError, ProblemError } from "@kodama/client";
import { useEffect } from "react";
import { createStore, useStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { shortcodesIn } from "../../markdown/shortcodes";

/** The cached list of custom emoji. */
export interface CustomEmojiState {
  readonly byName: ReadonlyMap<string, CustomEmoji>;
  readonly mayAdd: boolean;
}

/** The maximum age of the list if all shortcodes in a text are known, and if one is unknown. */
const MAX_AGE_MS = 5 * 60_000;
const UNKNOWN_NAME_MAX_AGE_MS = 15_000;
export const RETRY_MS = 5_000;
const EMPTY: CustomEmojiState = { byName: new Map(), mayAdd: false };

const storeOf = perChat(() => createStore(() => EMPTY));
/** The time of the last request. */
const requestedAt = new WeakMap<Chat, number>();

/** Fetches the list into the store. */
export async function fetchCustomEmoji(chat: Chat): Promise<void> {
  const store = storeOf(chat);
  const { emoji, mayAdd = false } = await chat.client.api.emoji.list();
  const { byName: before, mayAdd: mightAdd } = store.getState();
  const isNew =
    emoji.length !== before.size || emoji.some(({ name, url }) => before.get(name)?.url !== url);
  if (isNew || mayAdd !== mightAdd) {
    store.setState({ byName: new Map(emoji.map((emoji) => [emoji.name, emoji])), mayAdd });
  }
}

/** Fetches the list unless it is newer than `maxAgeMs`. Retries after a temporary failure. */
export async function loadCustomEmoji(chat: Chat, maxAgeMs: number): Promise<void> {
  const now = Date.now();
  if (now - (requestedAt.get(chat) ?? Number.NEGATIVE_INFINITY) < maxAgeMs) {
    return;
  }
  requestedAt.set(chat, now);
  try {
    await fetchCustomEmoji(chat);
  } catch (error) {
    if (error instanceof NetworkError || (error instanceof ProblemError && error.status >= 429)) {
      // Unless a later request has been made.
      setTimeout(() => requestedAt.get(chat) === now && loadCustomEmoji(chat, 0), RETRY_MS);
    }
  }
}

/** Refetches the list after the user has changed it. */
export function reloadCustomEmoji(chat: Chat): Promise<void> {
  return loadCustomEmoji(chat, 0);
}

/** Returns all custom emoji, and refreshes the list on mount if it is stale. */
export function useCustomEmoji(isEnabled = true): CustomEmojiState {
  const chat = useChat();
  useEffect(() => {
    if (isEnabled) {
      void loadCustomEmoji(chat, UNKNOWN_NAME_MAX_AGE_MS);
    }
  }, [chat, isEnabled]);
  return useStore(storeOf(chat));
}

export interface Segment {
  readonly text: string;
  /** The emoji that replaces the text. */
  readonly emoji?: CustomEmoji;
}

/** Splits a text at its custom emoji. Refreshes the list if a shortcode is unknown. */
export function useEmojiSegments(text: string): readonly Segment[] {
  const chat = useChat();
  const byName = useStore(storeOf(chat), (state) => state.byName);
  const parts = splitByEmoji(text, byName);
  const isKnown = parts.every(
    ({ text: part, emoji }) => emoji !== undefined || shortcodesIn(part).length === 0,
  );
  const hasNames = parts.length > 1 || !isKnown;
  useEffect(() => {
    if (hasNames) {
      void loadCustomEmoji(chat, isKnown ? MAX_AGE_MS : UNKNOWN_NAME_MAX_AGE_MS);
    }
  }, [chat, hasNames, isKnown]);
  return parts;
}

export function splitByEmoji(text: string, byName: CustomEmojiState["byName"]): readonly Segment[] {
  const parts: Segment[] = [];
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

/** Returns the custom emoji for a name, with or without colons. */
export function findCustomEmoji(
  emoji: string,
  byName: CustomEmojiState["byName"],
): CustomEmoji | undefined {
  return byName.get(emoji.replace(/^:(.+):$/u, "$1").toLowerCase());
}
