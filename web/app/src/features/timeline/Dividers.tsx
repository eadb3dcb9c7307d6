import type { Room } from "@kodama/client";
import { MessageCircle } from "lucide-react";
import { memo } from "react";
import { useIsBlocked } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useToday } from "../../i18n/today";
import { Empty } from "../../ui/Notice";
import { mayPost } from "../messages/permissions";
import type { Row } from "./rows";

export function DayDivider({ at }: { readonly at: Date }) {
  const day = useDates().separator(at, useToday());
  return (
    <h2 className="pt-3 pb-1.5 text-center text-fine leading-5 font-semibold text-ink-faint">
      {day}
    </h2>
  );
}

/**
 * A floating label with the date of the topmost visible row. Re-renders only when the day changes.
 */
export const FloatingDay = memo(
  function FloatingDay({ row }: { readonly row: Row }) {
    const dates = useDates();
    const today = useToday();
    if (row.kind !== "bubble") {
      return null;
    }
    return (
      <div
        aria-hidden="true"
        className="pointer-events-none absolute top-2 left-1/2 z-10 -translate-x-1/2 whitespace-nowrap rounded-full bg-raise px-3 py-0.5 text-xs font-semibold text-ink-soft shadow-lift"
      >
        {dates.separator(row.bubble.at, today)}
      </div>
    );
  },
  ({ row }, { row: next }) => dayOf(row) === dayOf(next),
);

function dayOf(row: Row): number | null {
  return row.kind === "bubble" ? row.bubble.day : null;
}

export function UnreadDivider({ count }: { readonly count: number }) {
  const t = useT();
  return (
    <div
      data-testid="new-line"
      className="flex items-center gap-3 px-2 pt-3.5 pb-1.5 text-fine leading-5 font-semibold text-moss-text"
    >
      <span className="h-px flex-1 bg-current/45" />
      <h2>{t("history.new", { count })}</h2>
      <span className="h-px flex-1 bg-current/45" />
    </div>
  );
}

function useRoomStartText(room: Room): string {
  const t = useT();
  const name = useRoomTitle(room);
  return t(room.roomType === "direct" ? "room.beginning.direct" : "room.beginning", { name });
}

export const RoomStartDivider = memo(function BeginningLine({ room }: { readonly room: Room }) {
  return <p className="pt-4 text-center text-balance wrap-anywhere">{useRoomStartText(room)}</p>;
});

/** The empty state of a room without messages. */
export function EmptyRoom({ room }: { readonly room: Room }) {
  const t = useT();
  const title = useRoomStartText(room);
  const isBlocked = useIsBlocked(room.peer?.userId);
  return (
    <div className="absolute inset-0 flex items-center justify-center">
      <Empty
        icon={<MessageCircle size={22} aria-hidden="true" />}
        title={title}
        {...(!isBlocked && mayPost(room) && { hint: t("room.empty.hint") })}
      />
    </div>
  );
}
