import {
  byActivity,
  matchRooms,
  nameOfRoom,
  useChat,
  useChatState,
  useIsManaged,
  useOnline,
} from "@kodama/chat";
import { AccountBadge, openDirect } from "@kodama/chat/users";
import { type Channel, isGroupMessage, type Room, type User } from "@kodama/client";
import { Avatar, Button, ErrorNotice, LIST_ITEM } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useSearch } from "@kodama/ui/requests";
import { fold } from "@kodama/ui/text";
import { Hash } from "lucide-react";
import { type ComponentType, type ReactNode, useCallback, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { navigate } from "../../browser/router";
import { useSimilarRooms } from "./useSimilarRooms";

/** Renders one of the user's rooms as a row. */
export type RoomSlot = ComponentType<{
  readonly room: Room;
  readonly open: boolean;
}>;

export const ROW_CLASSES =
  "flex min-h-12 w-full items-center gap-3 rounded-lg px-2.5 py-0.5 text-start text-base text-ink-soft outline-offset-[-2px] hover:bg-wash md:min-h-8 md:gap-2 md:px-2 md:text-sm";

/** The number of rows shown initially, so that message results are visible too. */
const COLLAPSED_COUNT = 5;
const MAX_ROOMS = 20;

/** Matches by name: the user's own rooms immediately, then users and channels from the server. */
export function RoomResults({
  query,
  Room,
  exactSlot,
  toleratesTypo = false,
  children,
}: {
  readonly query: string;
  readonly Room: RoomSlot;
  /** Results that are named exactly like the query. Only a room of that name precedes them. */
  readonly exactSlot?: ReactNode;
  /** Whether to list the rooms with similar names if nothing matches. */
  readonly toleratesTypo?: boolean;
  /** More groups of results. */
  readonly children?: ReactNode;
}) {
  const t = useT();
  const chat = useChat();
  const { api } = chat.client;
  const selfId = useChatState((state) => state.self.userId);
  const isManaged = useIsManaged();
  const opening = useAction();
  const findUsers = useCallback(
    (text: string, signal: AbortSignal) =>
      chat.users.find(text.replace(/^@/, ""), { signal, limit: 20 }),
    [chat],
  );
  const findChannels = useCallback(
    (text: string, signal: AbortSignal) => api.channels(text.replace(/^#/, ""), { signal }),
    [api],
  );
  const findRooms = useCallback(
    (text: string, signal: AbortSignal) => chat.rooms.find(text.replace(/^[#@]/, ""), signal),
    [chat],
  );
  const more = useSearch<Room>(query, findRooms);
  const users = useSearch<User>(query, findUsers);
  const channels = useSearch<Channel>(query, findChannels);

  const searches = [more, users, channels];
  const failed = searches.filter(({ failure }) => failure != null);
  const state = useChatState((all) => all);
  const found = more.searching ? [] : more.items;
  const matching = matchRooms(byActivity(state.rooms), query.replace(/^[#@]/, ""), found, state, t);
  const own = matching.filter((room) => !isGroupMessage(room)).slice(0, MAX_ROOMS);
  // They follow the users, so that Enter after a name opens a one-to-one conversation.
  const groups = matching.filter(isGroupMessage).slice(0, MAX_ROOMS);
  const listed = new Set([selfId, ...own.flatMap((room) => room.peer?.userId ?? [])]);
  const others = isManaged ? [] : users.items.filter((user) => !listed.has(user.userId));
  const isSearching = searches.some(({ searching }) => searching);
  const isEmpty = [matching, others, channels.items].every(({ length }) => length === 0);
  const similar = useSimilarRooms(query, toleratesTypo && isEmpty && !isSearching);
  const joinable = [...channels.items.filter(({ joined }) => !joined), ...similar.channels];
  const isRoomExact = own.some((room) => fold(nameOfRoom(room, state, t)) === fold(query));

  const roomRow = (room: Room) => (
    <li key={room.roomId}>
      <Room room={room} open={false} />
    </li>
  );
  const message = (user: User) =>
    void opening.run(() => openDirect(chat, navigate, user), user.userId);

  return (
    <section
      aria-label={t("search.places")}
      aria-busy={own.length === 0 && !exactSlot && (isSearching || similar.searching)}
    >
      {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
      {!isRoomExact && exactSlot}
      <ResultGroup title={t("search.yours")} items={[...own, ...similar.rooms]}>
        {roomRow}
      </ResultGroup>
      {isRoomExact && exactSlot}
      <ResultGroup title={t("search.people")} items={others}>
        {(user) => (
          <li key={user.userId}>
            <UserRow user={user} onChoose={() => message(user)} />
          </li>
        )}
      </ResultGroup>
      <ResultGroup title={t("search.groupMessages")} items={groups}>
        {roomRow}
      </ResultGroup>
      <ResultGroup title={t("search.channels")} items={joinable}>
        {({ roomId, name, membersCount }) => (
          <li key={roomId}>
            <button
              {...LIST_ITEM}
              type="button"
              onClick={() => navigate({ page: "room", roomId })}
              className={ROW_CLASSES}
            >
              <span aria-hidden="true" className="flex w-7 shrink-0 justify-center md:w-5">
                <Hash size={17} strokeWidth={1.75} className="text-ink-faint" />
              </span>
              <bdi translate="no" className="min-w-0 flex-1 truncate">
                {name}
              </bdi>
              <span className="shrink-0 text-xs text-ink-faint">
                {t("room.members", { count: membersCount })}
              </span>
            </button>
          </li>
        )}
      </ResultGroup>
      {children}
      {failed[0] && (
        <LoadStatus
          quiet
          of={{ ...failed[0], reload: () => failed.map(({ reload }) => reload()) }}
        />
      )}
    </section>
  );
}

/** A titled list that shows a few items until it is expanded. */
export function ResultGroup<T>({
  title,
  items,
  children,
}: {
  readonly title: string;
  readonly items: readonly T[];
  readonly children: (item: T) => ReactNode;
}) {
  const t = useT();
  const [all, setAll] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  if (items.length === 0) {
    return null;
  }
  // The button disappears, so the first added row takes the focus.
  const showAll = () => {
    flushSync(() => setAll(true));
    list.current?.children[COLLAPSED_COUNT]?.querySelector<HTMLElement>("a, button")?.focus();
  };
  return (
    <>
      <h2 className="pt-2 pb-1 text-sm font-semibold">{title}</h2>
      <ul ref={list} className="-mx-2">
        {items.slice(0, all ? undefined : COLLAPSED_COUNT).map(children)}
      </ul>
      {!all && items.length > COLLAPSED_COUNT && (
        <Button {...LIST_ITEM} kind="quiet" size="small" onClick={showAll} className="-mx-2">
          {t("search.all", { count: items.length })}
        </Button>
      )}
    </>
  );
}

function UserRow({ user, onChoose }: { readonly user: User; readonly onChoose: () => void }) {
  const online = useOnline(user.userId);
  return (
    <button {...LIST_ITEM} type="button" onClick={onChoose} className={ROW_CLASSES}>
      <Avatar id={user.userId} name={user.displayName} size="tiny" online={online} />
      <span className="flex min-w-0 flex-1 items-baseline gap-1.5">
        <bdi translate="no" className="truncate">
          {user.displayName}
        </bdi>
        <AccountBadge userId={user.userId} />
      </span>
      <span translate="no" className="max-w-1/2 truncate text-xs text-ink-faint">
        {`@${user.username}`}
      </span>
    </button>
  );
}
