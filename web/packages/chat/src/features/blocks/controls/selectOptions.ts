import type { BlockOption, Room } from "@kodama/client";
import { type Translate, useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { hasUsername, matchRank } from "@kodama/ui/text";
import { useEffect } from "react";
import type { Chat } from "../../../chat/chat";
import { useChat, useChatState } from "../../../chat/context";
import { nameOfRoom } from "../../../chat/store/names";
import { byActivity } from "../../../chat/store/rooms";
import type { ChatState } from "../../../chat/store/store";
import { useUsers } from "../../../chat/store/useUsers";
import type { Control } from "../controlsOf";

/** The numbers listed at once. The search finds the others. */
const MAX_OPTIONS = 100;
const MAX_USERS = 30;
const DEBOUNCE_MS = 180;

const optionOf = (value: string, text: string): BlockOption => ({ value, text: { text } });

/** Returns the options for the values of a select, and loads unknown users and rooms. */
export function useSelectedOptions(
  { source, options = [] }: Control,
  values: readonly string[],
): readonly BlockOption[] {
  const t = useT();
  const chat = useChat();
  const users = useUsers(source === "users" ? values : []);
  const roomIds = source === "rooms" ? values : [];
  // Strings, so that the dependency and the selector's result are stable.
  const wanted = roomIds.join();
  useEffect(() => {
    for (const roomId of wanted.split(",")) {
      if (roomId && !chat.store.getState().missingRooms.has(roomId)) {
        void chat.rooms.loadUnlisted(roomId);
      }
    }
  }, [chat, wanted]);
  const titles = useChatState((state) =>
    roomIds
      .map((roomId) => {
        const room = state.rooms.get(roomId);
        const unknown = state.missingRooms.has(roomId) ? t("blocks.hiddenRoom") : "…";
        return room ? titleOf(room, state, t) : unknown;
      })
      .join("\n"),
  ).split("\n");
  return [
    ...users.map(({ userId, displayName }) => optionOf(userId, displayName)),
    ...roomIds.map((roomId, index) => optionOf(roomId, titles[index] ?? "")),
    ...values.flatMap((value) => options.find((option) => option.value === value) ?? []),
  ];
}

/** Finds the options of a select that match a query. Users and rooms are searched on the server. */
export function useOptionSearch({ source, options = [], roomTypes }: Control, query: string) {
  const t = useT();
  const chat = useChat();
  const isRemote = source === "users" || source === "rooms";
  const name = query.replace(/^[#@＃＠]/, "");
  const search = useLoad(
    (signal) =>
      source === "users"
        ? findUsers(chat, name, signal)
        : findRooms(chat, name, roomTypes, t, signal),
    [chat, source, name, roomTypes, t],
    { enabled: isRemote, keepPrevious: true, delayMs: name ? DEBOUNCE_MS : 0, refresh: false },
  );
  const found = isRemote ? (search.failure ? [] : (search.value ?? [])) : matching(options, query);
  const limit = source === "users" ? MAX_USERS : MAX_OPTIONS;
  return { options: found.slice(0, limit), isTruncated: found.length > limit, search };
}

async function findUsers(chat: Chat, query: string, signal: AbortSignal) {
  const users = await chat.users.find(query, { signal, limit: MAX_USERS + 1 });
  return users
    .filter(({ deactivated }) => !deactivated)
    .map(
      ({ userId, displayName, username }): BlockOption => ({
        ...optionOf(userId, displayName),
        ...(hasUsername({ userId, username }) && { description: { text: `@${username}` } }),
      }),
    );
}

/** Returns the user's rooms, followed by the public channels that they have not joined. */
async function findRooms(
  chat: Chat,
  query: string,
  types: Control["roomTypes"],
  t: Translate,
  signal: AbortSignal,
) {
  const offers = (type: string) => types?.includes(type) ?? true;
  const mayBrowse = offers("channel") && !chat.store.getState().self.guest;
  const [channels] = await Promise.all([
    mayBrowse ? chat.client.api.channels(query, { signal }) : [],
    query && chat.rooms.find(query, signal),
  ]);
  const state = chat.store.getState();
  const joined = byActivity(state.rooms)
    .filter(({ role, archived, roomType }) => role !== null && !archived && offers(roomType))
    .map((room) => optionOf(room.roomId, titleOf(room, state, t)));
  const others = channels
    .filter(({ roomId, archived }) => !archived && !state.rooms.get(roomId)?.role)
    .map(({ roomId, name }) => optionOf(roomId, `#${name}`));
  return [...matching(joined, query), ...others];
}

function titleOf(room: Room, state: ChatState, t: Translate): string {
  return (room.roomType === "channel" ? "#" : "") + nameOfRoom(room, state, t);
}

/** Returns the best matches first. An exact match comes before one that only starts with the query. */
function matching(options: readonly BlockOption[], query: string): readonly BlockOption[] {
  return options
    .flatMap((option) => {
      const { text } = option.text;
      const rank = text.replace(/^#/, "") === query ? -1 : matchRank(text, query);
      return rank === undefined ? [] : { option, rank };
    })
    .sort((a, b) => a.rank - b.rank)
    .map(({ option }) => option);
}
