import type { Message, Translation } from "@kodama/client";
import { readStorage, writeStorage } from "@kodama/ui/browser";
import { type Language, useCurrentLanguage } from "@kodama/ui/i18n";
import { createStore, useStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { modelsIn } from "../../chat/store/models";
import { forwardedText, ownText } from "../../content/parts";

/** The server's final answer for one version of a message in one language. */
export interface TranslationResult extends Translation {
  readonly roomId: string;
  readonly original: Pick<Message, "content" | "editedAt">;
  readonly language: Language;
}

export interface TranslationState {
  /** The rooms that the user reads in translation. Only these are stored in the browser. */
  readonly rooms: ReadonlySet<string>;
  /** By message ID: the user's choice for one message, which overrides that for its room. */
  readonly choices: ReadonlyMap<string, { readonly roomId: string; readonly isOn: boolean }>;
  /** By message ID, oldest first. */
  readonly results: ReadonlyMap<string, TranslationResult>;
  /** By room: the last error. */
  readonly failures: ReadonlyMap<string, unknown>;
}

export const translationsOf = perChat((chat) =>
  createStore<TranslationState>(() => ({
    rooms: readRooms(chat),
    choices: new Map(),
    results: new Map(),
    failures: new Map(),
  })),
);

export const storageKeyOf = ({ client }: Chat) => `kodama.translate.${client.userId}`;

export function readRooms(chat: Chat): ReadonlySet<string> {
  return new Set(readStorage(storageKeyOf(chat))?.split(" "));
}

/** Whether the user can have messages of this room translated. */
export function canTranslateIn(chat: Chat, roomId: string): boolean {
  return modelsIn(chat.store.getState(), roomId).chat !== undefined;
}

/** Whether a message has a finished text by another user. */
export function isTranslatable(chat: Chat, message: Message): boolean {
  return (
    message.userId !== chat.client.userId &&
    ["text", "file"].includes(message.messageType) &&
    !message.call &&
    !message.streaming &&
    (ownText(message) || forwardedText(message)) !== ""
  );
}

export function isRequested(
  { choices, rooms }: TranslationState,
  { messageId, roomId }: Message,
): boolean {
  return choices.get(messageId)?.isOn ?? rooms.has(roomId);
}

export function isSameText(a: TranslationResult["original"], b: Message): boolean {
  return a.content === b.content && a.editedAt === b.editedAt;
}

/** Returns the result for the current text of a message. */
export function resultOf(
  { results }: TranslationState,
  message: Message,
  language: Language,
): TranslationResult | undefined {
  const result = results.get(message.messageId);
  return result?.language === language && isSameText(result.original, message) ? result : undefined;
}

/** Returns the translation that replaces the text of a message. */
export function shownTranslation(
  state: TranslationState,
  message: Message,
  language: Language,
): TranslationResult | undefined {
  const result = resultOf(state, message, language);
  return result?.status === "translated" && isRequested(state, message) ? result : undefined;
}

export function useTranslation(message: Message | undefined): TranslationResult | undefined {
  const language = useCurrentLanguage();
  return useStore(
    translationsOf(useChat()),
    (state) => message && shownTranslation(state, message, language),
  );
}

/** Whether the user has made a choice for a message or its room. */
export function useHasTranslationChoice(message: Message | undefined): boolean {
  const chat = useChat();
  return useStore(
    translationsOf(chat),
    ({ choices, rooms }) =>
      message !== undefined &&
      (choices.has(message.messageId) || rooms.has(message.roomId)) &&
      isTranslatable(chat, message),
  );
}

/** Whether a room is translated, or the user has made a choice for one of its messages. */
export function useHasTranslationNotice(roomId: string): boolean {
  return useStore(
    translationsOf(useChat()),
    ({ choices, rooms }) =>
      rooms.has(roomId) || [...choices.values()].some((choice) => choice.roomId === roomId),
  );
}

/** Shows one message in translation, or its original. */
export function translateMessage(chat: Chat, { messageId, roomId }: Message, isOn: boolean): void {
  const store = translationsOf(chat);
  if (isOn && store.getState().results.get(messageId)?.status !== "translated") {
    retryTranslations(chat, roomId);
  }
  store.setState(({ choices }) => ({ choices: new Map(choices).set(messageId, { roomId, isOn }) }));
}

/** Starts or stops translating a room, and resets the choices for its messages. */
export function translateRoom(chat: Chat, roomId: string, isOn: boolean): void {
  const store = translationsOf(chat);
  const rooms = new Set(store.getState().rooms);
  rooms[isOn ? "add" : "delete"](roomId);
  writeStorage(storageKeyOf(chat), [...rooms].join(" ") || null);
  store.setState(({ choices }) => ({
    rooms,
    choices: without(choices, (choice) => choice.roomId === roomId),
  }));
  retryTranslations(chat, roomId);
}

/** Discards a room's errors, so that the messages on screen are requested again. */
export function retryTranslations(chat: Chat, roomId: string): void {
  translationsOf(chat).setState(({ results, failures }) => ({
    results: without(results, (result) => result.roomId === roomId && result.status === "failed"),
    failures: without(failures, (_, id) => id === roomId),
  }));
}

/** Returns a copy of a map without the matching entries. */
export function without<V>(
  map: ReadonlyMap<string, V>,
  matches: (value: V, key: string) => boolean,
): ReadonlyMap<string, V> {
  return new Map([...map].filter(([key, value]) => !matches(value, key)));
}
