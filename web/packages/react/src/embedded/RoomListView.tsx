import { useChatState, useRoomName } from "@kodama/chat";
import { MoreRooms, Preview, Time } from "@kodama/chat/rooms";
import type { Room } from "@kodama/client";
import { Avatar, cx, Loading } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import type { ReactNode } from "react";

interface Props {
  readonly rooms: readonly Room[];
  readonly selected?: string | undefined;
  readonly onSelect: (roomId: string) => void;
  readonly subtitle?: ((room: Room) => ReactNode) | undefined;
}

export default function RoomListView({ rooms, selected, onSelect, subtitle }: Props) {
  const t = useT();
  const isReady = useChatState(({ roomsStatus }) => roomsStatus === "ready");
  if (rooms.length === 0) {
    return isReady ? (
      <p className="m-auto p-4 text-ink-soft">{t("embedded.noRooms")}</p>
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
            <Row room={room} isSelected={room.roomId === selected} onSelect={onSelect}>
              {subtitle?.(room)}
            </Row>
          </li>
        ))}
      </ul>
      <MoreRooms />
    </div>
  );
}

function Row({
  room,
  isSelected,
  onSelect,
  children,
}: {
  readonly room: Room;
  readonly isSelected: boolean;
  readonly onSelect: (roomId: string) => void;
  /** The subtitle. */
  readonly children: ReactNode;
}) {
  const name = useRoomName(room);
  return (
    <button
      type="button"
      aria-current={isSelected || undefined}
      onClick={() => onSelect(room.roomId)}
      className={cx(
        "relative flex w-full items-center gap-3 rounded-lg px-2.5 py-2 text-start -outline-offset-2",
        isSelected ? "bg-press" : "hover:bg-wash",
      )}
    >
      <Avatar id={room.peer?.userId ?? room.roomId} name={name} />
      <span className="min-w-0 flex-1">
        <span className="flex items-baseline gap-2">
          <span translate="no" className="flex min-w-0 flex-1 font-semibold">
            <bdi className="truncate">{name}</bdi>
          </span>
          <Time room={room} />
        </span>
        {children && (
          <span className="kodama-custom block truncate text-fine text-ink-soft">{children}</span>
        )}
        <span className="flex min-h-5 items-center gap-2">
          <Preview room={room} />
          {room.unread > 0 && <UnreadBadge count={room.unread} />}
        </span>
      </span>
    </button>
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
