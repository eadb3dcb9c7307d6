import { isDirectMessage, type Room } from "@kodama/client";
import { Empty } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { MessageCircle } from "lucide-react";
import { memo } from "react";
import { useIsBlocked } from "../../chat/context";
import { useRoomTitle } from "../../chat/store/names";
import { mayPost } from "../messages/permissions";
import type { Row } from "./rows";

interface DayProps {
  readonly at: Date;
  /** Opens "Jump to date". */
  readonly onClick: (day: Date) => void;
}

function DayButton({ at, onClick, className }: DayProps & { readonly className: string }) {
  const action = useT()("history.date");
  const day = useDates().separator(at, useToday());
  return (
    <button
      type="button"
      aria-haspopup="dialog"
      aria-label={`${day}: ${action}`}
      title={action}
      onClick={() => onClick(at)}
      className={`h-7 whitespace-nowrap rounded-full px-3 font-semibold hover:text-ink ${className}`}
    >
      {day}
    </button>
  );
}

export function DayDivider(props: DayProps) {
  const day = useDates().separator(props.at, useToday());
  return (
    <h2 aria-label={day} className="flex justify-center pt-2 pb-0.5">
      <DayButton {...props} className="text-fine text-ink-faint hover:bg-wash" />
    </h2>
  );
}

/**
 * A floating label with the date of the topmost visible row. Re-renders only when the day changes.
 */
export const FloatingDay = memo(
  function FloatingDay({ row, onClick }: { readonly row: Row } & Pick<DayProps, "onClick">) {
    return (
      row.kind === "bubble" && (
        <DayButton
          at={row.bubble.at}
          onClick={onClick}
          className="pointer-events-auto bg-raise text-xs text-ink-soft shadow-lift"
        />
      )
    );
  },
  ({ row }, { row: next }) => dayOf(row) === dayOf(next),
);

function dayOf(row: Row): number | null {
  return row.kind === "bubble" ? row.bubble.day : null;
}

export function UnreadDivider({
  count,
  onSummarize,
}: {
  readonly count: number;
  readonly onSummarize?: (() => void) | undefined;
}) {
  const t = useT();
  return (
    <div
      data-testid="new-line"
      className="flex items-center gap-3 px-2 pt-3.5 pb-1.5 text-fine leading-5 font-semibold text-moss-text"
    >
      <span className="h-px flex-1 bg-current/45" />
      <h2>{t("history.new", { count })}</h2>
      {onSummarize && (
        <button
          type="button"
          aria-haspopup="dialog"
          onClick={onSummarize}
          className="-my-1 h-7 shrink-0 rounded-full border border-current/45 px-3 hover:bg-wash"
        >
          {t("summarize.action")}
        </button>
      )}
      <span className="h-px flex-1 bg-current/45" />
    </div>
  );
}

function useRoomStartText(room: Room): string {
  const t = useT();
  const name = useRoomTitle(room);
  return t(isDirectMessage(room) ? "room.beginning.direct" : "room.beginning", { name });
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
