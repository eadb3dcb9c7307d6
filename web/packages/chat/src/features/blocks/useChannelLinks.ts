import { useLoad } from "@kodama/ui/requests";
import { useMemo } from "react";
import type { Chat } from "../../chat/chat";
import { useChat, useChatState } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { tokenize } from "../../markdown/richText";
import { channelLink, type NamedChannel } from "../channels/channelLinks";

/** A link label, which is skipped, or a `#` with the first word of a name as group 1. */
const REFERENCE = /(?<!\\)\[(?:\\.|[^[\]\\])*\]\(|(?<![\w&/])#([\p{L}\p{N}_-]{1,64})/gu;
/** The number of searches for one text, and for one visit. */
const MAX_SEARCHES = { text: 3, visit: 50 };

const searchesOf = perChat(() => new Map<string, Promise<readonly NamedChannel[]>>());

/**
 * Turns each `#name` of a room that the user can open into a Markdown link. The server writes only
 * the name, because it does not know the address at which a browser reaches it.
 */
export function useChannelLinks(text: string): string {
  const chat = useChat();
  const references = useMemo(() => referencesIn(text), [text]);
  const rooms = useChatState((state) => (references.length > 0 ? state.rooms : undefined));
  const known = [...(rooms?.values() ?? [])].flatMap(({ roomId, name }) =>
    name && text.includes(`#${name}`) ? { roomId, name } : [],
  );
  const unknown = references
    // `#123` is usually an issue.
    .filter(({ at, word }) => /\p{L}/u.test(word) && !channelAt(text, at, known))
    .slice(0, MAX_SEARCHES.text)
    .map(({ word }) => word)
    .join();
  const { value: found = [] } = useLoad(
    () => Promise.all(unknown.split(",").map((word) => search(chat, word))),
    [chat, unknown],
    { enabled: unknown !== "", refresh: false },
  );
  const channels = [...known, ...found.flat()];
  let linked = "";
  let end = 0;
  for (const { at } of references) {
    const channel = at >= end && channelAt(text, at, channels);
    if (channel) {
      linked += text.slice(end, at) + channelLink(channel);
      end = at + 1 + channel.name.length;
    }
  }
  return linked + text.slice(end);
}

function referencesIn(text: string) {
  const found = [...text.matchAll(REFERENCE)].flatMap(({ index: at, 1: word }) =>
    word ? { at, word } : [],
  );
  const literal = found.length > 0 ? tokenize(text) : [];
  return found.filter(({ at }) => !literal.some(({ from, to }) => from <= at && at < to));
}

/** Returns the channel with the longest name that follows a `#`. Names can contain spaces. */
function channelAt(text: string, at: number, channels: readonly NamedChannel[]) {
  return channels
    .filter(
      ({ name }) =>
        text.startsWith(name, at + 1) && !/[\w-]/.test(text.charAt(at + 1 + name.length)),
    )
    .sort((a, b) => b.name.length - a.name.length)[0];
}

/** Searches public channels once for each word. After a failure, the name stays text. */
async function search(chat: Chat, word: string): Promise<readonly NamedChannel[]> {
  const searches = searchesOf(chat);
  if (
    !searches.has(word) &&
    searches.size < MAX_SEARCHES.visit &&
    !chat.store.getState().self.guest
  ) {
    searches.set(
      word,
      chat.client.api.channels(word).catch(() => []),
    );
  }
  return searches.get(word) ?? [];
}
