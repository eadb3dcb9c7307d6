import { isGroupMessage, type Room } from "@kodama/client";
import { Archive, BellOff, Hash, Lock, Pencil, Phone } from "lucide-react";
import { memo } from "react";
import { useWidth } from "../../browser/page";
import type { Route } from "../../browser/router";
import { useChatState } from "../../chat/context";
import { INCLUDED_MEMBERS } from "../../chat/store/members";
import { isMuted } from "../../chat/store/muted";
import { nameOf, titleMembers, useName, useOnline, useRoomName } from "../../chat/store/names";
import { usePreview } from "../../content/useSummary";
import { useT } from "../../i18n/i18n";
import { textDirection } from "../../text/textDirection";
import { Avatar } from "../../ui/Avatar";
import { AvatarStack } from "../../ui/AvatarStack";
import { cx } from "../../ui/classes";
import { Link } from "../../ui/Link";
import { LIST_ITEM } from "../../ui/listNavigation";
import { userColor } from "../../ui/userColor";
import { useHasDraft } from "../drafts/hooks";
import { StatusBadge } from "../users/UserBadges";

/** In larger rooms, previews do not load their author: every member's app would ask at once. */
const MAX_MEMBERS_FOR_AUTHOR_LOOKUP = INCLUDED_MEMBERS;

/** The row style of the list: compact on desktops, with a larger touch target on phones. */
export const ROW_CLASSES =
  "relative flex min-h-12 w-full items-center gap-3 rounded-lg px-2.5 py-0.5 text-start text-base outline-offset-[-2px] md:min-h-8 md:gap-2 md:px-2 md:text-sm";

/**
 * A room in the sidebar: its icon, its name, and the latest mention's author or the unread count.
 * The collapsed rail shows only the icon. On phones an unread room also previews its last message.
 */
export const RoomItem = memo(function RoomItem({
  room,
  open,
  rail = false,
  how,
}: {
  readonly room: Room;
  readonly open: boolean;
  readonly rail?: boolean;
  /** Use `replace` when the current page should not stay in the history. */
  readonly how?: "push" | "replace";
}) {
  const t = useT();
  const name = useRoomName(room);
  const mention = room.mentions?.[0];
  const muted = isMuted(room.notificationSettings);
  const draft = useHasDraft(room.roomId) && !open;
  const isNarrow = useWidth() === "narrow";
  const hasCall = useChatState(({ calls }) => calls.has(room.roomId));
  const isUnread = mention !== undefined || (room.unread > 0 && !open && !muted);
  return (
    <Link
      {...LIST_ITEM}
      data-room={room.roomId}
      draggable={false}
      to={routeTo(room)}
      {...(how && { how })}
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
      <span className={rail ? "sr-only" : "min-w-0 flex-1"}>
        <span translate="no" className="flex gap-1.5">
          <bdi className="truncate">{name}</bdi>
          {room.peer && <StatusBadge userId={room.peer.userId} />}
        </span>
        {isNarrow && isUnread && room.unread > 0 && <Preview room={room} />}
      </span>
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
          <MentionAvatar
            userId={mention.userId ?? ""}
            count={room.unreadMentions ?? 0}
            rail={rail}
          />
        ) : (
          <Unread count={room.unread} rail={rail} />
        ))}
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

/** A mention badge with the avatar and colour of the user who sent the mention. */
function MentionAvatar({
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
        "tabular inline-flex shrink-0 items-center gap-1 rounded-full bg-face text-xs leading-none font-bold text-white",
        rail ? "absolute inset-e-0 bottom-0" : "py-0.5 pe-1.75 ps-0.5",
      )}
    >
      <Avatar
        id={userId}
        name={name}
        size="mini"
        className="rounded-full ring-1 ring-white/55 ring-inset"
      />
      {!rail && <span aria-hidden="true">{count}</span>}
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

/** A preview of the last message, shown on phones. */
function Preview({ room }: { readonly room: Room }) {
  const message = room.lastMessage;
  const text = usePreview(message);
  if (message === undefined) {
    return null;
  }
  const Author = room.membersCount > MAX_MEMBERS_FOR_AUTHOR_LOOKUP ? KnownAuthor : FetchedAuthor;
  return (
    <span className="flex pb-1 text-fine leading-snug font-normal text-ink-soft">
      {room.roomType !== "direct" && <Author userId={message.userId} />}
      <bdi className="truncate" dir={textDirection(message.content, text)}>
        {text}
      </bdi>
    </span>
  );
}

function FetchedAuthor({ userId }: { readonly userId: string }) {
  return <AuthorPrefix name={useName(userId)} />;
}

function KnownAuthor({ userId }: { readonly userId: string }) {
  return <AuthorPrefix name={useChatState((state) => nameOf(state, userId))} />;
}

/** Separate from the text, which is truncated in its own direction. */
function AuthorPrefix({ name }: { readonly name: string | undefined }) {
  const t = useT();
  return (
    name !== undefined && (
      <span className="max-w-2/3 shrink-0 truncate whitespace-pre">
        {t("sidebar.said", { name, text: "" })}
      </span>
    )
  );
}

function firstOf(name: string): string {
  return ([...name.trim()][0] ?? "?").toUpperCase();
}
