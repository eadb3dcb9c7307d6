import { byRank, NO_MEMBERS, nameOf, useChat, useChatState, useIsGuest } from "@kodama/chat";
import { openDirect } from "@kodama/chat/users";
import { isGroupMessage, type Member, type Room } from "@kodama/client";
import { Button, Empty, ErrorNotice } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { matchRank } from "@kodama/ui/text";
import { useVirtualizer, type VirtualItem } from "@tanstack/react-virtual";
import { useEffect, useMemo, useRef, useState } from "react";
import { navigate } from "../../../browser/router";
import type { RoomAction } from "../RoomActionDialog";
import { MemberItem } from "./MemberItem";
import { useRoomRights } from "./permissions";

const ROW_HEIGHT = 52;

/** Lists a room's members, with bots last. Only the rows near the viewport are rendered. */
export function Members({
  room,
  onChoose,
}: {
  readonly room: Room;
  readonly onChoose: (action: RoomAction) => void;
}) {
  const t = useT();
  const isGuest = useIsGuest();
  const { maintains } = useRoomRights(room);
  const chat = useChat();

  const language = useLanguage((state) => state.language);
  const list = useChatState((state) => state.members.get(room.roomId)) ?? NO_MEMBERS;
  const sorted = useMemo(
    () => byRank(list, language).toSorted((a, b) => Number(!!a.bot) - Number(!!b.bot)),
    [list, language],
  );
  const [filter, setFilter] = useState("");
  const changing = useAction();
  const loading = useLoadMembers(room.roomId);
  const shown = useMemo(
    () =>
      sorted.filter(({ displayName, username, reading = "" }) =>
        [displayName, `@${username}`, reading].some(
          (name) => matchRank(name, filter) !== undefined,
        ),
      ),
    [sorted, filter],
  );
  const scroller = useRef<HTMLDivElement>(null);
  const virtualizer = useVirtualizer({
    count: shown.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_HEIGHT,
    overscan: 6,
  });
  // The confirmation must say which of two users with the same name is meant.
  const withFullName = (member: Member) => ({
    ...member,
    displayName: nameOf(chat.store.getState(), member.userId) ?? member.displayName,
  });
  const item = ({ index, start }: VirtualItem) => {
    const member = shown[index];
    return (
      member && (
        <li
          key={member.userId}
          ref={virtualizer.measureElement}
          data-index={index}
          aria-posinset={index + 1}
          aria-setsize={shown.length}
          style={{ top: start }}
          className="absolute w-full"
        >
          {member.bot && !shown[index - 1]?.bot && (
            <h4 className="px-3 pt-3 pb-1 text-fine font-semibold text-ink-faint">
              {t("bots.title")}
            </h4>
          )}
          <MemberItem
            room={room}
            member={member}
            onRole={(role) =>
              void changing.run(() => chat.members.setRole(room.roomId, member.userId, role))
            }
            onDirect={(direct) =>
              void changing.run(() => chat.members.setDirect(room.roomId, member.userId, direct))
            }
            onMessage={() => void changing.run(() => openDirect(chat, navigate, member))}
            onRemove={() => onChoose({ kind: "remove", member: withFullName(member) })}
            onBan={() => onChoose({ kind: "ban", member: withFullName(member) })}
            onTransferOwnership={() => onChoose({ kind: "handOver", member: withFullName(member) })}
          />
        </li>
      )
    );
  };
  return (
    <section aria-label={t("members.title")} className="flex h-full flex-col px-2 pt-3">
      <div className="flex min-h-10 items-center gap-2 px-3 pb-1">
        <h3 className="flex-1 text-sm font-bold">
          {t("room.members", { count: room.membersCount })}
        </h3>
        {(maintains || isGroupMessage(room)) && !isGuest && !room.managed && (
          <Button size="small" onClick={() => onChoose({ kind: "invite" })}>
            {t("members.invite")}
          </Button>
        )}
      </div>
      {list.byId.size > 8 && (
        <div className="px-3 pb-2">
          <input
            type="search"
            value={filter}
            aria-label={t("members.filter")}
            placeholder={t("members.filter")}
            onChange={(event) => {
              setFilter(event.target.value);
              virtualizer.scrollToOffset(0);
            }}
            className="h-9 w-full rounded-lg border border-edge bg-raise px-3 text-sm placeholder:text-ink-faint"
          />
        </div>
      )}
      {changing.error !== null && <ErrorNotice>{changing.error}</ErrorNotice>}
      <LoadStatus of={loading} quiet={shown.length > 0} />
      {loading.value && !loading.loading && !list.complete && (
        <p className="px-3 pb-2 text-fine text-ink-faint">
          {t("members.partial", { count: list.byId.size })}
        </p>
      )}
      {loading.value && shown.length === 0 && <Empty title={t("create.people.none")} />}
      <div ref={scroller} className="quiet-scroll min-h-0 flex-1 overflow-y-auto">
        <ul className="relative" style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(item)}
        </ul>
      </div>
    </section>
  );
}

/** Loads all members, because not every member is notified of joins and leaves. */
function useLoadMembers(roomId: string) {
  const chat = useChat();
  useEffect(() => {
    chat.store.setState({ listedRoomId: roomId });
    return () => chat.store.setState({ listedRoomId: undefined });
  }, [chat, roomId]);
  return useLoad(
    (signal) => Promise.all([chat.rooms.loadOne(roomId), chat.members.loadPages(roomId, signal)]),
    [chat, roomId],
  );
}
