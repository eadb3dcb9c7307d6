import { INCLUDED_MEMBERS, nameOf, useChatState, useName, useRoomName } from "@kodama/chat";
import { usePreview } from "@kodama/chat/content";
import { isGroupMessage, type Message, type Room } from "@kodama/client";
import { Avatar, cx, IconButton } from "@kodama/ui";
import { pathOf } from "@kodama/ui/browser";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { textDirection } from "@kodama/ui/text";
import { Hash, Lock, type LucideIcon, MessagesSquare, UsersRound } from "lucide-react";
import type { MouseEvent, ReactNode } from "react";
import { type Item, withContext } from "./selection";
import { useSwipe } from "./useSwipe";

export interface RowAction {
  readonly label: string;
  readonly Icon: LucideIcon;
  readonly run: () => void;
  /** Whether touch screens show its button. Otherwise it needs a pointer, a key or a swipe. */
  readonly isShownOnTouch?: boolean;
}

interface Props {
  readonly item: Item;
  /** Undefined if the room is not loaded. */
  readonly room: Room | undefined;
  /** Undefined while it loads. */
  readonly message: Message | undefined;
  /** The first message of the row's thread. */
  readonly subject?: Message | undefined;
  readonly isUnread: boolean;
  readonly isSelected: boolean;
  readonly isTabStop: boolean;
  /** Replaces the time of the message. */
  readonly timeSlot?: ReactNode;
  readonly countSlot?: ReactNode;
  /** A button that is always visible. */
  readonly buttonSlot?: ReactNode;
  /** A swipe in the reading direction runs the first, and a swipe against it the second. */
  readonly actions: readonly RowAction[];
  readonly onSelect: () => void;
}

/** A row of 56 px: the room, the time, one message and a count. */
export function ConversationRow(props: Props) {
  const { item, room, message, subject, isUnread, isSelected, actions } = props;
  const { timeSlot, countSlot, buttonSlot } = props;
  const dates = useDates();
  const today = useToday();
  const text = usePreview(message);
  const subjectText = usePreview(subject);
  const [forward, backward] = actions;
  const swipe = useSwipe(forward?.run, backward?.run);
  const onClick = (event: MouseEvent) => {
    if (!(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey)) {
      event.preventDefault();
      props.onSelect();
    }
  };
  return (
    <div className="relative h-full">
      <div
        aria-hidden="true"
        className="absolute inset-px flex items-center justify-between bg-press px-6 text-ink-soft"
      >
        <span>{forward && <forward.Icon size={20} />}</span>
        <span>{backward && <backward.Icon size={20} />}</span>
      </div>
      <div
        {...swipe}
        className="group/row relative flex h-full touch-pan-y touch-pinch-zoom items-center bg-paper px-1.5"
      >
        <a
          id={`row-${item.key}`}
          data-row
          href={pathOf(withContext(item.to))}
          aria-current={isSelected || undefined}
          tabIndex={props.isTabStop ? 0 : -1}
          draggable={false}
          onClick={onClick}
          className={cx(
            "flex h-full min-w-0 flex-1 items-center gap-2.5 rounded-xl px-2.5 -outline-offset-2",
            isSelected ? "bg-press" : "group-hover/row:bg-wash",
          )}
        >
          <RowIcon room={room} isThread={item.to.root !== undefined} />
          <span className="min-w-0 flex-1">
            <span className="flex items-baseline gap-1.5 text-sm leading-5">
              {room && <RoomName room={room} isUnread={isUnread} />}
              <bdi className="min-w-0 flex-1 truncate text-fine text-ink-soft">{subjectText}</bdi>
              {timeSlot ??
                (message && (
                  <time
                    dateTime={message.timestamp}
                    className="tabular shrink-0 text-xs text-ink-soft"
                  >
                    {dates.brief(new Date(message.timestamp), today)}
                  </time>
                ))}
            </span>
            <span className="flex h-5 items-center gap-2 text-fine leading-5 text-ink-soft">
              <span className="flex min-w-0 flex-1">
                {message && message.userId !== room?.peer?.userId && (
                  <Author message={message} room={room} />
                )}
                <bdi className="truncate" dir={message && textDirection(message.content, text)}>
                  {text}
                </bdi>
              </span>
              {countSlot}
            </span>
          </span>
        </a>
        {buttonSlot}
        <div className="flex shrink-0 empty:hidden pointer-fine:pointer-events-none pointer-fine:absolute pointer-fine:inset-e-3 pointer-fine:rounded-lg pointer-fine:bg-raise pointer-fine:opacity-0 pointer-fine:shadow-[0_0_0_1px_var(--line)] pointer-fine:group-hover/row:pointer-events-auto pointer-fine:group-hover/row:opacity-100">
          {actions.map(({ label, Icon, run, isShownOnTouch }) => (
            <span key={label} className={cx("flex", !isShownOnTouch && "not-pointer-fine:sr-only")}>
              <IconButton label={label} tabIndex={-1} onClick={run} className="md:size-8!">
                <Icon size={17} strokeWidth={1.75} aria-hidden="true" />
              </IconButton>
            </span>
          ))}
        </div>
      </div>
    </div>
  );
}

function RowIcon({
  room,
  isThread,
}: {
  readonly room: Room | undefined;
  readonly isThread: boolean;
}) {
  const t = useT();
  if (room?.peer && !isThread) {
    return <Avatar id={room.peer.userId} name={room.peer.displayName} size="bubble" />;
  }
  const Icon = room?.roomType === "group" ? (isGroupMessage(room) ? UsersRound : Lock) : Hash;
  return (
    <span className="flex size-8 shrink-0 items-center justify-center rounded-lg bg-wash text-ink-soft">
      {isThread ? (
        <MessagesSquare size={17} strokeWidth={1.75} role="img" aria-label={t("thread.title")} />
      ) : (
        <Icon size={17} strokeWidth={1.75} aria-hidden="true" />
      )}
    </span>
  );
}

function RoomName({ room, isUnread }: { readonly room: Room; readonly isUnread: boolean }) {
  return (
    <bdi translate="no" className={cx("truncate", isUnread ? "font-bold" : "text-ink-soft")}>
      {useRoomName(room)}
    </bdi>
  );
}

/** A large room does not load the author: every member's app would request it at once. */
function Author({ message, room }: { readonly message: Message; readonly room: Room | undefined }) {
  const t = useT();
  const name = useChatState((state) => nameOf(state, message.userId));
  if (name === undefined) {
    return (room?.membersCount ?? 0) <= INCLUDED_MEMBERS && <NameRequest userId={message.userId} />;
  }
  return (
    <span className="max-w-1/2 shrink-0 truncate whitespace-pre">
      {t("sidebar.said", { name, text: "" })}
    </span>
  );
}

function NameRequest({ userId }: { readonly userId: string }) {
  useName(userId);
  return null;
}
