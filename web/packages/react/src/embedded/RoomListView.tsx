import { useCachedMessage, useChat, useChatState, useRoomName, useServerList } from "@kodama/chat";
import { MoreRooms, Preview, Time } from "@kodama/chat/rooms";
import type { Room } from "@kodama/client";
import { Avatar, cx, Loading } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Archive } from "lucide-react";
import { memo, type ReactNode } from "react";
import { byRoom, countUnread, newerReplies } from "./replies";

interface Props {
  readonly rooms: readonly Room[];
  readonly isFiltered: boolean;
  readonly selected?: string | undefined;
  readonly onSelect: (roomId: string) => void;
  readonly subtitle?: ((room: Room) => ReactNode) | undefined;
}

export default function RoomListView({ rooms, isFiltered, selected, onSelect, subtitle }: Props) {
  const t = useT();
  const chat = useChat();
  const hasAllRooms = useChatState((state) => state.hasAllRooms);
  const threads = byRoom(useServerList(chat.threads.list, (all) => all));
  if (rooms.length === 0) {
    return hasAllRooms ? (
      <p className="m-auto p-4 text-ink-soft">
        {t(isFiltered ? "embedded.noMatches" : "embedded.noRooms")}
      </p>
    ) : (
      <Loading />
    );
  }
  return (
    <div className="quiet-scroll min-h-0 flex-1 overflow-y-auto p-1.5">
      <ul aria-label={t("sidebar.label")}>
        {rooms.map((room) => (
          <li
            key={room.roomId}
            className="[contain-intrinsic-size:auto_4rem] [content-visibility:auto]"
          >
            <button
              type="button"
              aria-current={room.roomId === selected || undefined}
              onClick={() => onSelect(room.roomId)}
              className={cx(
                "relative grid w-full grid-cols-[auto_minmax(0,1fr)] items-center gap-x-3 rounded-lg px-2.5 py-2 text-start -outline-offset-2",
                room.roomId === selected ? "bg-press" : "hover:bg-wash",
              )}
            >
              <Row
                room={room}
                unread={countUnread(chat, room, threads.get(room.roomId))}
                replySeq={newerReplies(room, threads.get(room.roomId))?.lastSeq}
                subtitle={subtitle?.(room)}
              />
            </button>
          </li>
        ))}
      </ul>
      <MoreRooms />
    </div>
  );
}

interface RowProps {
  readonly room: Room;
  readonly unread: number;
  /** The reply to preview in place of the room's last message. */
  readonly replySeq: number | undefined;
  readonly subtitle: ReactNode;
}

/** Memoized, because the list can have thousands of rooms and renders whenever its parent does. */
const Row = memo(function Row({ replySeq, ...props }: RowProps) {
  return replySeq === undefined ? (
    <Summary {...props} />
  ) : (
    <SummaryWithReply {...props} replySeq={replySeq} />
  );
});

function SummaryWithReply({ room, replySeq, ...rest }: RowProps & { readonly replySeq: number }) {
  const reply = useCachedMessage(room.roomId, replySeq, "batched");
  return <Summary {...rest} room={reply ? { ...room, lastMessage: reply } : room} />;
}

function Summary({ room, unread, subtitle }: Omit<RowProps, "replySeq">) {
  const t = useT();
  const name = useRoomName(room);
  return (
    <>
      <span className={cx("flex", room.archived && "opacity-60 grayscale")}>
        <Avatar id={room.peer?.userId ?? room.roomId} name={name} />
      </span>
      <span>
        <span className="flex items-baseline gap-2">
          <span
            translate="no"
            className={cx("flex min-w-0 flex-1", room.archived ? "text-ink-soft" : "font-semibold")}
          >
            <bdi className="truncate">{name}</bdi>
          </span>
          <Time room={room} />
        </span>
        {subtitle && (
          <span className="kodama-custom block truncate text-fine text-ink-soft">{subtitle}</span>
        )}
        <span className="flex min-h-5 items-center gap-2">
          <Preview room={room} />
          {room.archived && (
            <span className="flex shrink-0 items-center gap-1 text-xs text-ink-soft">
              <Archive size={12} aria-hidden="true" />
              <span>
                <span>{t("embedded.archived")}</span>
              </span>
            </span>
          )}
          {unread > 0 && <UnreadBadge count={unread} />}
        </span>
      </span>
    </>
  );
}

function UnreadBadge({ count }: { readonly count: number }) {
  const t = useT();
  return (
    <span className="tabular min-w-5 shrink-0 rounded-full bg-accent px-1.5 text-center text-xs leading-5 font-bold text-accent-ink">
      <span aria-hidden="true">{count > 999 ? "999+" : count}</span>
      <span className="sr-only">{t("sidebar.unread", { count })}</span>
    </span>
  );
}
