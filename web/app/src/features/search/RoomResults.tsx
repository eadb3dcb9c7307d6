import type { Channel, Room, User } from "@kodama/client";
import { Hash } from "lucide-react";
import { type ComponentType, type ReactNode, useCallback, useState } from "react";
import { navigate } from "../../browser/router";
import { useChat, useChatState } from "../../chat/context";
import { roomName, useOnline } from "../../chat/store/names";
import { byActivity } from "../../chat/store/rooms";
import { type Translate, useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { useSearch } from "../../requests/useSearch";
import { match } from "../../text/fold";
import { Avatar } from "../../ui/Avatar";
import { Button } from "../../ui/Button";
import { CHOICE } from "../../ui/listNavigation";
import { ErrorNotice } from "../../ui/Notice";
import { BotSign } from "../users/UserBadges";

/** One of the person's own rooms, in a line. */
export type RoomSlot = ComponentType<{
  readonly room: Room;
  readonly open: boolean;
  readonly how: "replace";
}>;

const LINE =
  "flex min-h-12 w-full items-center gap-3 rounded-lg px-2.5 py-0.5 text-left text-base text-ink-soft outline-offset-[-2px] hover:bg-wash md:min-h-8 md:gap-2 md:px-2 md:text-sm";

/** In sight at first, so that messages are too. */
const FEW = 5;

/**
 * Whose name answers: the person's own rooms at once, then people and channels of the server. Who goes to
 * one has only switched: the browser's Back leads to where they were before.
 */
export function SearchRooms({ query, Room }: { readonly query: string; readonly Room: RoomSlot }) {
  const t = useT();
  const chat = useChat();
  const { api } = chat.client;
  const selfId = useChatState((state) => state.self.userId);
  const opening = useAction();
  const findPeople = useCallback(
    (text: string, signal: AbortSignal) =>
      chat.people.find(text.replace(/^@/, ""), { signal, limit: 20 }),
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
  const people = useSearch<User>(query, findPeople);
  const channels = useSearch<Channel>(query, findChannels);

  const own = useOwn(query.replace(/^[#@]/, ""), t);
  const listed = new Set([selfId, ...own.flatMap((room) => room.peer?.userId ?? [])]);
  const others = people.items.filter((user) => !listed.has(user.userId));
  const joinable = channels.items.filter((channel) => !channel.joined);

  const openDirect = (user: User) =>
    void opening.run(async () => {
      const room = await chat.rooms.direct(user);
      navigate({ page: "room", roomId: room.roomId }, "replace");
    });

  return (
    <section
      aria-label={t("search.places")}
      aria-busy={more.searching || people.searching || channels.searching}
    >
      {opening.error !== null && <ErrorNotice>{opening.error}</ErrorNotice>}
      <Lines title={t("search.yours")} items={own}>
        {(room) => (
          <li key={room.roomId}>
            <Room room={room} open={false} how="replace" />
          </li>
        )}
      </Lines>
      <Lines title={t("search.people")} items={others}>
        {(user) => (
          <li key={user.userId}>
            <PersonLine user={user} onChoose={() => openDirect(user)} />
          </li>
        )}
      </Lines>
      <Lines title={t("search.channels")} items={joinable}>
        {({ roomId, name, membersCount }) => (
          <li key={roomId}>
            <button
              {...CHOICE}
              type="button"
              onClick={() => navigate({ page: "room", roomId }, "replace")}
              className={LINE}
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
      </Lines>
    </section>
  );
}

/** The rooms whose names answer; those that begin with it first: that is what Enter takes. */
function useOwn(wanted: string, t: Translate): readonly Room[] {
  const rooms = useChatState((state) => state.rooms);
  const company = useChatState((state) => state.company);
  const known = useChatState((state) => state.people);
  return byActivity(rooms)
    .map((room) => {
      const others = (company.get(room.roomId) ?? []).map((id) => known.get(id)?.displayName ?? "");
      const names = [roomName(room, t, others), room.peer?.username ?? ""];
      return { room, how: Math.min(...names.map((name) => match(name, wanted) ?? 9)) };
    })
    .filter(({ how }) => how < 9)
    .sort((a, b) => a.how - b.how)
    .map(({ room }) => room)
    .slice(0, 20);
}

/** A list under its title, of which a few are shown until somebody wants all. */
function Lines<T>({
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
  if (items.length === 0) {
    return null;
  }
  return (
    <>
      <h2 className="pt-2 pb-1 text-sm font-semibold">{title}</h2>
      <ul className="-mx-2">{items.slice(0, all ? undefined : FEW).map(children)}</ul>
      {!all && items.length > FEW && (
        <Button kind="quiet" size="small" onClick={() => setAll(true)} className="-mx-2">
          {t("search.all", { count: items.length })}
        </Button>
      )}
    </>
  );
}

function PersonLine({ user, onChoose }: { readonly user: User; readonly onChoose: () => void }) {
  const online = useOnline(user.userId);
  return (
    <button {...CHOICE} type="button" onClick={onChoose} className={LINE}>
      <Avatar id={user.userId} name={user.displayName} size="tiny" online={online} />
      <span className="flex min-w-0 flex-1 items-baseline gap-1.5">
        <bdi translate="no" className="truncate">
          {user.displayName}
        </bdi>
        <BotSign userId={user.userId} />
      </span>
      <span translate="no" className="max-w-1/2 truncate text-xs text-ink-faint">
        {`@${user.username}`}
      </span>
    </button>
  );
}
