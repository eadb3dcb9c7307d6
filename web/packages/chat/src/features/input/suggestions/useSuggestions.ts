import type { Room, Shortcut, User } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { useLoad, useSearch } from "@kodama/ui/requests";
import { type KeyboardEvent, type RefObject, useCallback, useMemo, useState } from "react";
import { useChat, useChatState, useIsGuest } from "../../../chat/context";
import { NO_MEMBERS } from "../../../chat/store/members";
import { channelLink, type NamedChannel, useChannelCandidates } from "../../channels/channelLinks";
import { useCustomEmoji } from "../../emoji/customEmoji";
import type { Emoji } from "../../emoji/emoji";
import { runBotShortcut } from "../../integrations/bots/botShortcuts";
import { useGlobalShortcuts } from "../../integrations/bots/useGlobalShortcuts";
import type { Field } from "../field";
import type { Mentioned } from "../names";
import type { CommandSuggestion, SuggestedCommands } from "./commands";
import {
  findGroupCandidates,
  findMentionCandidates,
  type MentionCandidate,
} from "./mentionCandidates";
import { loadEmojiSearch } from "./replaceShortcode";
import type { Token } from "./token";

export type Suggestion =
  | { readonly kind: "person"; readonly who: MentionCandidate }
  /** A user group, or `@here`, which has no name. */
  | { readonly kind: "group"; readonly handle: string; readonly name?: string }
  | { readonly kind: "channel"; readonly channel: NamedChannel }
  | { readonly kind: "emoji"; readonly emoji: Emoji }
  | { readonly kind: "command"; readonly command: CommandSuggestion }
  | { readonly kind: "shortcut"; readonly shortcut: Shortcut };

export interface Suggestions {
  readonly items: readonly Suggestion[];
  readonly active: number;
  readonly choose: (index: number) => void;
  /** Returns whether the list handled the key press. */
  readonly press: (event: KeyboardEvent) => boolean;
}

/** Returns the element ID of an option, for `aria-activedescendant`. */
export function optionId(listId: string, index: number): string {
  return `${listId}-${index}`;
}

const MAX_SUGGESTIONS = 8;
const NO_USERS: readonly User[] = [];

/**
 * Autocomplete at the caret: users after `@`, channels after `#`, emoji after `:`, and slash
 * commands and global shortcuts after a leading `/`.
 */
export function useSuggestions(
  room: Room | undefined,
  field: RefObject<Field | null>,
  token: Token,
  commands: SuggestedCommands | undefined,
  onMention: (handle: string, who: Mentioned) => void,
): Suggestions {
  const chat = useChat();
  const key = `${token.from}${token.kind}${token.query}`;
  const users = useMentionCandidates(room, token.kind === "person" ? token.query : null);
  const channels = useChannelCandidates(token.kind === "channel" ? token.query : null)
    .slice(0, MAX_SUGGESTIONS)
    .map((channel) => ({ kind: "channel" as const, channel }));
  const botItems = useCommands(commands, token.kind === "command" ? token.query : null);
  const emoji = useEmoji(token.kind === "emoji" ? token.query : null);
  /**
   * The highlighted option and its token. The highlight resets to the first option on each
   * keystroke.
   */
  const [marked, setMarked] = useState({ key, index: 0 });
  const [closed, setClosed] = useState<number | null>(null);

  const found =
    token.kind === "command"
      ? botItems
      : token.kind === "person"
        ? users
        : token.kind === "channel"
          ? channels
          : emoji;
  const items = token.from === closed || isComplete(found, token) ? [] : found;
  const active = marked.key === key ? Math.min(marked.index, items.length - 1) : 0;

  const choose = (index: number) => {
    const item = items[index];
    if (item?.kind === "group") {
      onMention(item.handle, {});
    } else if (item?.kind === "person" && item.who !== "all") {
      onMention(item.who.username, item.who);
    }
    if (item) {
      field.current?.insert(textOf(item), token.to - token.from);
    }
    if (item?.kind === "shortcut" && room) {
      runBotShortcut(chat, item.shortcut, { roomId: room.roomId });
    }
  };
  const press = (event: KeyboardEvent) => {
    const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    if (items.length === 0 || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) {
      return false;
    }
    if (step !== 0) {
      setMarked({ key, index: (active + step + items.length) % items.length });
    } else if (event.key === "Enter" || event.key === "Tab") {
      choose(active);
    } else if (event.key === "Escape") {
      setClosed(token.from);
    } else {
      return false;
    }
    return true;
  };
  return { items, active, choose, press };
}

function textOf(item: Suggestion): string {
  switch (item.kind) {
    case "emoji":
      return item.emoji.glyph;
    case "channel":
      return `${channelLink(item.channel)} `;
    case "command":
      return `/${item.command.name} `;
    case "shortcut":
      return "";
    case "group":
      return `@${item.handle} `;
    case "person":
      return `@${item.who === "all" ? "all" : item.who.username} `;
  }
}

/** A fully typed name needs no suggestion, so that Enter sends the message. */
function isComplete(items: readonly Suggestion[], { query }: Token): boolean {
  const [first] = items;
  return (
    first !== undefined &&
    items.length === 1 &&
    first.kind !== "emoji" &&
    textOf(first).slice(1) === `${query} `
  );
}

/** Suggests commands, and then shortcuts unless the query is the whole name of a command. */
function useCommands(
  commands: SuggestedCommands | undefined,
  query: string | null,
): readonly Suggestion[] {
  const shortcuts = useGlobalShortcuts(commands ? query : null);
  const found = commands && query !== null ? commands.startingWith(query) : [];
  const isTyped = found.some(({ name }) => name.length === query?.length);
  return [
    ...found.map((command) => ({ kind: "command" as const, command })),
    ...(isTyped ? [] : shortcuts).map((shortcut) => ({ kind: "shortcut" as const, shortcut })),
  ];
}

/** Suggests room members first, then groups, then other users. Returns nothing if the query is null. */
function useMentionCandidates(room: Room | undefined, query: string | null): readonly Suggestion[] {
  const t = useT();
  const chat = useChat();
  const selfId = useChatState((state) => state.self.userId);
  const members = useChatState((state) => room && state.members.get(room.roomId)) ?? NO_MEMBERS;
  // Only the server knows all members of a large room.
  const roomId = members.complete ? undefined : room?.roomId;
  const find = useCallback(
    async (name: string, signal: AbortSignal) =>
      name === ""
        ? NO_USERS
        : chat.client.api.findUsers(name, { signal, limit: MAX_SUGGESTIONS, roomId }),
    [chat, roomId],
  );
  const others = useSearch<User>(query ?? "", find).items;
  const isDirect = (room?.roomType ?? "direct") === "direct";
  const hasGroups = !useIsGuest() && !isDirect;
  const findGroups = useCallback(
    async (query: string, signal: AbortSignal) =>
      query === "" ? [] : (await chat.client.api.groups.list({ query }, { signal })).groups,
    [chat],
  );
  const groups = useSearch((hasGroups && query) || "", findGroups).items;
  return useMemo(() => {
    if (query === null) {
      return [];
    }
    const here = [...members.byId.values()].filter(({ userId }) => userId !== selfId);
    const names = isDirect ? null : ["all", t("composer.all")];
    const found = findMentionCandidates(query, here, names);
    const elsewhere = others.filter(({ userId }) => userId !== selfId && !members.byId.has(userId));
    const person = (who: MentionCandidate) => ({ kind: "person" as const, who });
    const matchingGroups = names ? findGroupCandidates(query, groups, members.byId.values()) : [];
    const suggestions = [
      ...found.map(person),
      ...matchingGroups.map((group) => ({ kind: "group" as const, ...group })),
      // In the server's order, which has members first.
      ...elsewhere.flatMap((user) => findMentionCandidates(query, [user], null)).map(person),
    ];
    // A fully typed handle comes first, however many names contain it.
    const isTyped = (item: Suggestion) => Number(item.kind === "group" && item.handle === query);
    return suggestions.sort((a, b) => isTyped(b) - isTyped(a)).slice(0, MAX_SUGGESTIONS);
  }, [query, members, others, groups, isDirect, selfId, t]);
}

function useEmoji(query: string | null): readonly Suggestion[] {
  const isEnabled = query !== null;
  const { byName } = useCustomEmoji(isEnabled);
  const search = useLoad(() => loadEmojiSearch(), [], {
    enabled: isEnabled,
    keepPrevious: true,
    refresh: false,
  }).value;
  return useMemo(
    () =>
      query === null || !search
        ? []
        : search
            .findEmoji(
              [...[...byName.values()].map(search.asEmoji), ...search.all],
              query,
              MAX_SUGGESTIONS,
            )
            .map((emoji) => ({ kind: "emoji", emoji })),
    [search, byName, query],
  );
}
