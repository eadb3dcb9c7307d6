import type { Message, Room } from "@kodama/client";
import type { ReactNode } from "react";
import { useChatState } from "../../chat/context";
import { useName, useRoomTitle } from "../../chat/store/names";
import { usePreview } from "../../content/useSummary";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useToday } from "../../i18n/today";
import { textDirection } from "../../text/textDirection";
import { Avatar } from "../../ui/Avatar";
import { cx } from "../../ui/classes";
import { Link } from "../../ui/Link";
import { AccountBadge } from "../users/UserBadges";
import { routeOf } from "./navigation";

/**
 * A message in a cross-room list, with its author, room and time. Clicking it opens the message in
 * context.
 */
export function MessageListItem({
  message,
  isNew = false,
  note,
  actionsSlot,
}: {
  readonly message: Message;
  /** Whether the message arrived since the user last viewed this list. */
  readonly isNew?: boolean;
  /** An extra line below the message. */
  readonly note?: string | undefined;
  readonly actionsSlot?: ReactNode;
}) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const { roomId, userId, timestamp } = message;
  const name = useName(userId);
  const room = useChatState((state) => state.rooms.get(roomId));
  const text = usePreview(message);
  const isDeleted = message.messageType === "deleted";
  const at = new Date(timestamp);
  return (
    <article className="relative flex items-start gap-3 rounded-xl px-2 py-2.5 hover:bg-wash">
      <Avatar id={userId} name={name} className="mt-0.5" />
      <div className="min-w-0 flex-1">
        <p className="flex items-baseline gap-2 text-sm">
          <bdi translate="no" className="truncate font-semibold">
            {name}
          </bdi>
          <AccountBadge userId={userId} />
          {room && <RoomTitle room={room} />}
          <time
            dateTime={timestamp}
            title={dates.full(at)}
            className="tabular ms-auto shrink-0 text-xs text-ink-faint"
          >
            {dates.brief(at, today)}
          </time>
          {isNew && (
            <span className="size-2 shrink-0 self-center rounded-full bg-moss">
              <span className="sr-only">{t("bulkInvite.new")}</span>
            </span>
          )}
        </p>
        <Link
          to={routeOf(message)}
          dir={textDirection(message.content, text)}
          className={cx(
            "line-clamp-3 text-body wrap-anywhere after:absolute after:inset-0 after:rounded-xl",
            isDeleted && "text-ink-faint",
          )}
        >
          {text}
        </Link>
        {note !== undefined && (
          <p
            className={cx("text-fine", isNew ? "font-semibold text-accent-text" : "text-ink-faint")}
          >
            {note}
          </p>
        )}
      </div>
      {actionsSlot && <div className="relative z-1 flex shrink-0 self-center">{actionsSlot}</div>}
    </article>
  );
}

function RoomTitle({ room }: { readonly room: Room }) {
  return <span className="truncate text-fine text-ink-faint">{useRoomTitle(room)}</span>;
}
