import { isMuted, titleMembers, useChatState, useName, useOnline, useRoomName } from "@kodama/chat";
import { useHasDraft } from "@kodama/chat/drafts";
import { Preview, Time } from "@kodama/chat/rooms";
import { StatusBadge } from "@kodama/chat/users";
import { isGroupMessage, type Room } from "@kodama/client";
import { Avatar, AvatarStack, cx, LIST_ITEM, Link, userColor } from "@kodama/ui";
import { type Route, useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Archive, BellOff, Hash, Lock, Pencil, Phone } from "lucide-react";
import { memo } from "react";

/** The row style of the list: compact on desktops, with a larger touch target on phones. */
export const ROW_CLASSES =
  "relative flex min-h-12 w-full items-center gap-3 rounded-lg px-2.5 py-0.5 text-start text-base outline-offset-[-2px] md:min-h-8 md:gap-2 md:px-2 md:text-sm";

/**
 * A room in the sidebar: its icon, its name, and the number of mentions or unread messages. The
 * collapsed rail shows only the icon. Phones add the time and a preview of the last message.
 */
export const RoomItem = memo(function RoomItem({
  room,
  open,
  rail = false,
}: {
  readonly room: Room;
  readonly open: boolean;
  readonly rail?: boolean;
}) {
  const t = useT();
  const name = useRoomName(room);
  const mention = room.mentions?.[0];
  const muted = isMuted(room.notificationSettings);
  const draft = useHasDraft(room.roomId) && !open;
  const isNarrow = useWidth() === "narrow";
  const hasCall = useChatState(({ calls }) => calls.has(room.roomId));
  const isUnread = mention !== undefined || (room.unread > 0 && !open && !muted);
  const titleSlot = (
    <span translate="no" className={rail ? "sr-only" : "flex min-w-0 flex-1 gap-1.5"}>
      <bdi className="truncate">{name}</bdi>
      {room.peer && <StatusBadge userId={room.peer.userId} />}
    </span>
  );
  const indicatorsSlot = (
    <>
      {hasCall && !rail && (
        <Phone size={14} role="img" aria-label={t("call.ongoing")} className="shrink-0 text-moss" />
      )}
      {draft && !rail && (
        <Pencil size={14} role="img" aria-label={t("sidebar.draft")} className="shrink-0" />
      )}
      {muted && !rail && (
        <BellOff size={15} role="img" aria-label={t("sidebar.muted")} className="shrink-0" />
      )}
      {isUnread &&
        (mention ? (
          <MentionBadge
            userId={mention.userId ?? ""}
            count={room.unreadMentions ?? 0}
            rail={rail}
          />
        ) : (
          <Unread count={room.unread} rail={rail} />
        ))}
    </>
  );
  return (
    <Link
      {...LIST_ITEM}
      data-room={room.roomId}
      draggable={false}
      to={routeTo(room)}
      aria-current={open ? "page" : undefined}
      title={rail ? name : undefined}
      className={cx(
        ROW_CLASSES,
        rail && "md:justify-center md:px-0",
        open
          ? "text-ink md:bg-raise md:shadow-[inset_0_0_0_1px_var(--line)] md:[--around:var(--raise)]"
          : "hover:bg-wash",
        isUnread ? "font-semibold text-ink" : muted ? "text-ink-faint" : !open && "text-ink-soft",
      )}
    >
      <RoomIcon room={room} name={name} rail={rail} isNarrow={isNarrow} />
      {isNarrow ? (
        <span className="min-w-0 flex-1 py-1.5">
          <span className="flex items-baseline gap-2">
            {titleSlot}
            <Time room={room} />
          </span>
          <span className="flex min-h-5 items-center gap-2">
            <Preview room={room} />
            {indicatorsSlot}
          </span>
        </span>
      ) : (
        <>
          {titleSlot}
          {indicatorsSlot}
        </>
      )}
    </Link>
  );
});

/** A room opens at its first unread message or, if it has none, at its oldest unread mention. */
export function routeTo({ roomId, unread, mentions }: Room): Route {
  const { seq, threadSeq } = (unread === 0 && mentions?.at(-1)) || {};
  return {
    page: "room",
    roomId,
    ...(seq && { seq }),
    ...(threadSeq && { panel: "thread", root: threadSeq }),
  };
}

function RoomIcon({
  room,
  name,
  rail,
  isNarrow,
}: {
  readonly room: Room;
  readonly name: string;
  readonly rail: boolean;
  readonly isNarrow: boolean;
}) {
  const online = useOnline(room.peer?.userId);
  if (room.peer) {
    return (
      <Avatar
        id={room.peer.userId}
        name={room.peer.displayName}
        size={isNarrow ? "small" : "tiny"}
        online={online}
      />
    );
  }
  if (isGroupMessage(room)) {
    return <GroupAvatars room={room} />;
  }
  if (rail) {
    return (
      <span
        aria-hidden="true"
        translate="no"
        className="flex size-6 items-center justify-center rounded-md bg-press text-xs font-semibold"
      >
        {firstOf(name)}
      </span>
    );
  }
  const Icon = room.archived ? Archive : room.roomType === "channel" ? Hash : Lock;
  return (
    <span
      aria-hidden="true"
      className="flex w-7 shrink-0 justify-center text-ink-faint md:w-5 [&>svg]:size-5.5 md:[&>svg]:size-4.25"
    >
      <Icon strokeWidth={1.75} />
    </span>
  );
}

/** The avatars of the members that an unnamed group is named after. */
function GroupAvatars({ room }: { readonly room: Room }) {
  const ids = useChatState((state) => titleMembers(state, room.roomId).join());
  const users = useChatState((state) => state.users);
  if (ids === "") {
    return (
      <span aria-hidden="true" className="flex w-7 justify-center text-ink-faint md:w-5">
        <Lock size={17} strokeWidth={1.75} />
      </span>
    );
  }
  const shown = ids.split(",", 2).map((userId) => ({
    userId,
    displayName: users.get(userId)?.displayName ?? "…",
  }));
  return <AvatarStack users={shown} className="[--around:var(--ground)]" />;
}

/** The number of unread mentions, in the color of the user who sent the latest. */
function MentionBadge({
  userId,
  count,
  rail,
}: {
  readonly userId: string;
  readonly count: number;
  readonly rail: boolean;
}) {
  const t = useT();
  const name = useName(userId);
  return (
    <span
      {...userColor(userId)}
      className={cx(
        "tabular shrink-0 rounded-full bg-face text-xs font-bold text-white",
        rail ? "absolute inset-e-0 bottom-0 px-0.75 leading-4" : "px-1.75 leading-5",
      )}
    >
      <span aria-hidden="true" dir="ltr" translate="no">
        {rail ? "@" : `@${count}`}
      </span>
      <span className="sr-only">{t("sidebar.called", { name })}</span>
    </span>
  );
}

function Unread({ count, rail }: { readonly count: number; readonly rail: boolean }) {
  const t = useT();
  return (
    <span
      className={cx(
        "tabular shrink-0 text-center text-fine font-semibold text-ink-soft md:text-xs",
        rail ? "absolute top-1 inset-e-0.5 size-1.75 rounded-full bg-ink" : "min-w-4",
      )}
    >
      {!rail && <span aria-hidden="true">{count > 999 ? "999+" : count}</span>}
      <span className="sr-only">{t("sidebar.unread", { count })}</span>
    </span>
  );
}

function firstOf(name: string): string {
  return ([...name.trim()][0] ?? "?").toUpperCase();
}
