import type { User } from "@kodama/client";
import { useEffect, useMemo } from "react";
import { useChat, useChatState } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { loadParser, useParser } from "../../markdown/parse";
import { roomIdOfLink } from "../channels/channelLinks";
import { findCustomEmoji, useCustomEmoji } from "../emoji/customEmoji";

/** What a mention shows. `@all`, `@here` and groups have only their handle. */
export type Mentioned = Partial<Pick<User, "userId" | "displayName">>;

/** Resolves the references in a text that recipients see as names or images. */
export interface Names {
  mention(username: string): Mentioned | undefined;
  /** Returns undefined unless the URL is that of a room. The name is absent if it is not known. */
  channel(href: string): { readonly name?: string | undefined } | undefined;
  emojiUrl(name: string): string | undefined;
}

/** The users and groups that were chosen from suggestions, which the store may not have. */
const chosenOf = perChat(() => new Map<string, Mentioned>(["all", "here"].map((key) => [key, {}])));

const keyOf = (username: string) => username.normalize("NFKC").toLowerCase();

/** Returns the names for a text, and a function that adds one. Loads those that are missing. */
export function useNames(text: string): readonly [Names, (handle: string, who: Mentioned) => void] {
  const chat = useChat();
  const parser = useParser();
  const hasMentions = /[@＠]/.test(text);
  // An input without a mention does not render when a profile changes.
  const users = useChatState((state) => (hasMentions ? state.users : undefined));
  const emoji = useCustomEmoji(/:[\p{L}_+-][\p{L}\p{N}_+-]*:/u.test(text)).byName;
  const names = useMemo((): Names => {
    let byUsername: ReadonlyMap<string, User> | undefined;
    return {
      mention(username) {
        const known = users ?? chat.store.getState().users;
        byUsername ??= new Map(Array.from(known.values(), (user) => [keyOf(user.username), user]));
        return byUsername.get(keyOf(username)) ?? chosenOf(chat).get(keyOf(username));
      },
      channel(href) {
        const roomId = roomIdOfLink(href);
        const name = roomId && chat.store.getState().rooms.get(roomId)?.name;
        return roomId ? { name: name ?? undefined } : undefined;
      },
      emojiUrl(name) {
        const url = findCustomEmoji(name.normalize("NFKC"), emoji)?.url;
        return url && chat.client.api.baseUrl + url;
      },
    };
  }, [chat, users, emoji]);

  // The name that the user is still typing is left to the suggestions.
  const finished = hasMentions ? text.slice(0, text.search(/(?<!\S)\S*$/)) : "";
  useEffect(() => {
    if (hasMentions) {
      void loadParser();
    }
    for (const name of parser?.unknownUsernames(finished, (name) => names.mention(name) && name) ??
      []) {
      chat.users.requestByName(name);
    }
  }, [chat, parser, names, hasMentions, finished]);

  return [names, (handle, who) => void chosenOf(chat).set(keyOf(handle), who)];
}

/** Returns the text that recipients see for a mention. */
export function labelOf(mention: string, { displayName }: Mentioned): string {
  return displayName === undefined ? mention : `@${displayName}`;
}
