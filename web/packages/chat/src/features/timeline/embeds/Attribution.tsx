import type { Room } from "@kodama/client";
import { userColor } from "@kodama/ui";
import { useDates, useToday } from "@kodama/ui/i18n";
import { useChatState } from "../../../chat/context";
import { useName, useRoomTitle } from "../../../chat/store/names";
import { AccountBadge } from "../../users/UserBadges";

/** The author, room and time of a message that is shown outside its room. */
export function Attribution({
  userId,
  roomId,
  timestamp,
}: {
  readonly userId?: string | undefined;
  readonly roomId?: string | undefined;
  readonly timestamp: string;
}) {
  const dates = useDates();
  const today = useToday();
  const room = useChatState(({ rooms }) => rooms.get(roomId ?? ""));
  const at = new Date(timestamp);
  return (
    <span className="flex min-w-0 items-baseline gap-2 text-fine text-ink-faint">
      {userId !== undefined && <Author userId={userId} />}
      {room && <RoomTitle room={room} />}
      <time dateTime={timestamp} title={dates.full(at)} className="tabular shrink-0 text-xs">
        {dates.brief(at, today)}
      </time>
    </span>
  );
}

function Author({ userId }: { readonly userId: string }) {
  return (
    <>
      <bdi
        {...userColor(userId)}
        translate="no"
        className="max-w-32 shrink-0 truncate font-semibold text-name"
      >
        {useName(userId)}
      </bdi>
      <AccountBadge userId={userId} />
    </>
  );
}

function RoomTitle({ room }: { readonly room: Room }) {
  return (
    <bdi translate="no" className="truncate">
      {useRoomTitle(room)}
    </bdi>
  );
}
