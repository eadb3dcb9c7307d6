import {
  byActivity,
  matchRooms,
  nameOfRoom,
  roomSearchTerm,
  useChat,
  useChatState,
} from "@kodama/chat";
import { UserBadge } from "@kodama/chat/users";
import type { User } from "@kodama/client";
import { Avatar, LIST_ITEM } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { LoadStatus, useSearch } from "@kodama/ui/requests";
import { matchRank } from "@kodama/ui/text";
import {
  Bookmark,
  CalendarDays,
  File,
  Hash,
  Image,
  Link2,
  MessagesSquare,
  Pin,
  UserRound,
  UsersRound,
} from "lucide-react";
import { type ReactNode, useCallback, useId } from "react";
import { DAYS, dayOf, daysAgo, withValue } from "./filters";
import { KINDS, type QueryTerm } from "./queryParser";

const MAX_VALUES = 6;
const ICONS = {
  file: File,
  image: Image,
  link: Link2,
  pinned: Pin,
  saved: Bookmark,
  thread: MessagesSquare,
} as const;

interface Values {
  /** The part of the value typed so far. */
  readonly query: string;
  readonly onChoose: (value: string) => void;
}

/** Suggests values for the filter being typed, each with its label and its query syntax. */
export function FilterValues({
  text,
  part,
  onWrite,
}: {
  readonly text: string;
  readonly part: QueryTerm;
  readonly onWrite: (text: string) => void;
}) {
  const t = useT();
  const id = useId();
  const { filter = "has", value } = part;
  const values = {
    query: value.replace(/^[@#]/, ""),
    onChoose: (chosen: string) => onWrite(withValue(text, part, chosen)),
  };
  return (
    <section aria-labelledby={id} className="mb-3 rounded-xl bg-wash p-1.5">
      <h2 id={id} className="px-2 pt-1 pb-1 text-xs font-semibold text-ink-faint">
        {t(`search.ask.${filter}`)}
      </h2>
      {filter === "from" ? (
        <UserValues {...values} />
      ) : filter === "in" ? (
        <RoomValues {...values} />
      ) : filter === "has" || filter === "is" ? (
        <ul>
          {KINDS[filter]
            .filter((kind) => kind.startsWith(value.toLowerCase()))
            .map((kind) => {
              const Icon = ICONS[kind];
              return (
                <Value key={kind} icon={<Icon size={17} />} onChoose={() => values.onChoose(kind)}>
                  {t(`search.kind.${kind}`)}
                </Value>
              );
            })}
        </ul>
      ) : (
        <DateValues {...values} />
      )}
    </section>
  );
}

function UserValues({ query, onChoose }: Values) {
  const t = useT();
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  const known = useChatState((state) => state.users);
  const find = useCallback(
    async (name: string, signal: AbortSignal): Promise<readonly User[]> =>
      name === "" ? [] : chat.users.find(name, { signal, limit: MAX_VALUES }),
    [chat],
  );
  const found = useSearch<User>(query, find);
  const partners = byActivity(rooms).flatMap(({ peer }) => (peer ? [peer] : []));
  const near = [...partners, ...known.values()].filter(
    ({ displayName, username }) =>
      username !== "" && [displayName, username].some((name) => matches(name, query)),
  );
  const users = new Map([...near, ...found.items].map((user) => [user.userId, user]));
  return (
    <ul aria-busy={found.searching && near.length === 0}>
      {found.failure != null && (
        <li>
          <LoadStatus of={found} />
        </li>
      )}
      {query.toLowerCase() === "me" && (
        <Value icon={<UserRound size={17} />} onChoose={() => onChoose("me")}>
          {t("search.kind.me")}
        </Value>
      )}
      {[...users.values()].slice(0, MAX_VALUES).map((user) => (
        <Value
          key={user.userId}
          icon={<Avatar id={user.userId} name={user.displayName} size="tiny" />}
          note={`@${user.username}`}
          onChoose={() => onChoose(user.username)}
        >
          <span className="flex gap-1.5">
            <bdi translate="no" className="truncate">
              {user.displayName}
            </bdi>
            <UserBadge user={user} />
          </span>
        </Value>
      ))}
    </ul>
  );
}

function RoomValues({ query, onChoose }: Values) {
  const t = useT();
  const chat = useChat();
  const state = useChatState((all) => all);
  const more = useSearch(
    query,
    useCallback((name: string, signal: AbortSignal) => chat.rooms.find(name, signal), [chat]),
  );
  const named = matchRooms(
    byActivity(state.rooms),
    query,
    more.searching ? [] : more.items,
    state,
    t,
  ).map((room) => ({ room, name: nameOfRoom(room, state, t) }));
  return (
    <>
      <ul>
        {named.slice(0, MAX_VALUES).map(({ room, name }) => (
          <Value
            key={room.roomId}
            icon={
              room.peer ? (
                <Avatar id={room.peer.userId} name={name} size="tiny" />
              ) : room.roomType === "channel" ? (
                <Hash size={17} />
              ) : (
                <UsersRound size={17} />
              )
            }
            onChoose={async () => onChoose(await roomSearchTerm(chat, room))}
          >
            <bdi translate="no">{name}</bdi>
          </Value>
        ))}
      </ul>
      <LoadStatus of={more} quiet />
    </>
  );
}

function DateValues({ query, onChoose }: Values) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  return (
    <>
      <ul>
        {DAYS.map((day) => ({ ...day, date: daysAgo(day, today) }))
          .filter(({ date }) => dayOf(date).startsWith(query))
          .map(({ label, date }) => (
            <Value
              key={label}
              icon={<CalendarDays size={17} />}
              note={dates.date(date)}
              onChoose={() => onChoose(dayOf(date))}
            >
              {t(label)}
            </Value>
          ))}
      </ul>
      <label className="flex min-h-11 items-center gap-3 px-2 text-sm md:min-h-9">
        <span>{t("search.day.other")}</span>
        <input
          type="date"
          max={dayOf(today)}
          onChange={({ target }) => target.value !== "" && onChoose(target.value)}
          className="min-h-9 rounded-lg border border-line-strong bg-surface px-2 text-sm md:min-h-7.5"
        />
      </label>
    </>
  );
}

function Value({
  icon,
  note,
  onChoose,
  children,
}: {
  readonly icon: ReactNode;
  readonly note?: string;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}) {
  return (
    <li>
      <button
        {...LIST_ITEM}
        type="button"
        onClick={onChoose}
        className="flex min-h-11 w-full items-center gap-3 rounded-lg px-2 text-start text-sm outline-offset-[-2px] hover:bg-press md:min-h-9"
      >
        <span aria-hidden="true" className="flex w-6 shrink-0 justify-center text-ink-faint">
          {icon}
        </span>
        <span className="truncate">{children}</span>
        {note !== undefined && (
          <span translate="no" className="ms-auto shrink-0 truncate text-xs text-ink-soft">
            {note}
          </span>
        )}
      </button>
    </li>
  );
}

function matches(name: string, query: string): boolean {
  return matchRank(name, query) !== undefined;
}
