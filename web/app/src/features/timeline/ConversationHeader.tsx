import { roomSearchTerm, useChat, useChatState, useOnline, useRoomName } from "@kodama/chat";
import { InlineText } from "@kodama/chat/content";
import { ProfileButton } from "@kodama/chat/users";
import { isGroupMessage, type Room, type UserStatus } from "@kodama/client";
import { Avatar, AvatarStack, cx, IconButton, Link } from "@kodama/ui";
import { useNavigation, useRouteValue, useWidth } from "@kodama/ui/browser";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { ArrowLeft, ChevronDown, PanelRight, Search } from "lucide-react";
import { useRef } from "react";
import { CallButton } from "../calls/CallButton";
import { closeRoomMenu, openRoomMenu, useRoomMenu } from "../rooms/menu/openMenu";
import { formatFilter } from "../search/query";
import { searchRoute } from "../search/view";

/** The room's header. On phones it includes a back button. */
export function ConversationHeader({ room }: { readonly room: Room }) {
  const t = useT();
  const { navigate, previousRoute } = useNavigation();
  const detailed = useRouteValue((route) => route.page === "room" && route.panel === "about");
  const label = useRoomName(room);
  // A user who came from search results goes back to them.
  const isFound = previousRoute().page === "search";
  const backLabel = t(isFound ? "search.back" : "app.toList");
  const isOnline = useOnline(room.peer?.userId);
  // On narrow screens, the member count takes priority over the room type.
  const isNarrow = useWidth() === "narrow";
  const kind = t(
    room.roomType === "channel"
      ? "room.channel"
      : isGroupMessage(room)
        ? "room.unnamed"
        : "room.group",
  );
  const members = t("room.members", { count: room.membersCount });
  return (
    <header className="flex min-h-13 shrink-0 items-center gap-2 border-b border-line py-1.5 pe-1 ps-1 [--around:var(--paper)] md:min-h-14 md:gap-2.5 md:pe-3 md:ps-5">
      <Link
        to={isFound ? previousRoute() : { page: "home" }}
        how="up"
        aria-label={backLabel}
        title={backLabel}
        className="inline-flex size-11 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-wash md:hidden"
      >
        <ArrowLeft size={20} aria-hidden="true" />
      </Link>
      {room.peer && (
        <ProfileButton
          userId={room.peer.userId}
          title={t("profile.view")}
          className="flex shrink-0 rounded-full"
        >
          <Avatar id={room.peer.userId} name={room.peer.displayName} online={isOnline} />
          <span className="sr-only">{t("profile.view")}</span>
        </ProfileButton>
      )}
      <div className="min-w-0 flex-1">
        <h1 translate="no" className="flex text-base leading-snug font-bold" title={label}>
          {room.role === null ? (
            <bdi className="truncate">{label}</bdi>
          ) : (
            <TitleButton roomId={room.roomId} name={label} />
          )}
        </h1>
        <p className="flex text-fine leading-snug text-ink-faint *:truncate *:whitespace-pre">
          {room.peer?.former || room.peer?.deactivated ? (
            <span>{t(room.peer.former ? "presence.removed" : "presence.deactivated")}</span>
          ) : room.roomType === "direct" ? (
            <>
              {room.peer?.guest && <span>{`${t("guest")} · `}</span>}
              {room.peer?.bot ? <span>{t("bot")}</span> : <Presence userId={room.peer?.userId} />}
              <PeerStatus status={room.peer?.status} />
            </>
          ) : (
            <span>{isNarrow || room.topic ? members : `${kind} · ${members}`}</span>
          )}
          {room.topic && <Detail text={room.topic} />}
        </p>
      </div>
      <CallButton room={room} />
      <SearchInRoomButton room={room} />
      {room.role !== null && (
        <button
          type="button"
          title={t("room.details")}
          aria-expanded={detailed}
          onClick={() =>
            detailed
              ? navigate({ page: "room", roomId: room.roomId }, "up")
              : navigate({ page: "room", roomId: room.roomId, panel: "about" })
          }
          className={cx(
            "flex h-11 min-w-11 shrink-0 items-center justify-center gap-2.5 rounded-lg px-2 text-ink-soft hover:bg-wash hover:text-ink md:h-9 md:min-w-9",
            detailed && "bg-press text-ink",
          )}
        >
          <span className="sr-only">{t("room.details")}</span>
          {room.roomType !== "direct" && <MemberAvatars room={room} />}
          <PanelRight size={19} strokeWidth={1.75} aria-hidden="true" />
        </button>
      )}
    </header>
  );
}

/** The room's name, which opens the room menu. */
function TitleButton({ roomId, name }: { readonly roomId: string; readonly name: string }) {
  const button = useRef<HTMLButtonElement>(null);
  const isOpen = useRoomMenu((menu) => menu?.anchor === button.current);
  return (
    <button
      ref={button}
      type="button"
      data-room={roomId}
      aria-haspopup="menu"
      aria-expanded={isOpen}
      onClick={({ currentTarget }) => (isOpen ? closeRoomMenu() : openRoomMenu(currentTarget))}
      className="-ms-1 -my-px flex min-h-6 min-w-0 items-center gap-1 rounded-md px-1 hover:bg-wash print:flex!"
    >
      <bdi className="truncate">{name}</bdi>
      <ChevronDown size={15} aria-hidden="true" className="shrink-0 text-ink-faint print:hidden" />
    </button>
  );
}

/** A button that searches within this room. */
function SearchInRoomButton({ room }: { readonly room: Room }) {
  const t = useT();
  const chat = useChat();
  const { navigate } = useNavigation();
  return (
    <IconButton
      label={t("room.search")}
      onClick={async () => {
        const text = `${formatFilter("in", await roomSearchTerm(chat, room))} `;
        navigate(searchRoute({ text }));
      }}
      className="max-md:size-11"
    >
      <Search size={19} strokeWidth={1.75} aria-hidden="true" />
    </IconButton>
  );
}

/** The avatars of a few other members, online users first. */
function MemberAvatars({ room }: { readonly room: Room }) {
  const selfId = useChatState((state) => state.self.userId);
  const members = useChatState((state) => state.members.get(room.roomId));
  const presence = useChatState((state) => state.presence);
  const rank = (userId: string) => (presence.get(userId)?.status === "online" ? 0 : 1);
  const others = [...(members?.byId.values() ?? [])]
    .filter(({ userId }) => userId !== selfId)
    .sort((a, b) => rank(a.userId) - rank(b.userId))
    .slice(0, 3);
  return <AvatarStack users={others} size="small" className="max-md:hidden" />;
}

/** The custom status of the peer in a direct room. */
function PeerStatus({ status }: { readonly status: UserStatus | undefined }) {
  return (
    status && <Detail translate="no" text={[status.emoji, status.text].filter(Boolean).join(" ")} />
  );
}

function Detail({ text, translate }: { readonly text: string; readonly translate?: "no" }) {
  return (
    <>
      <span>{" · "}</span>
      <bdi translate={translate} className="max-w-fit flex-1 whitespace-nowrap!">
        <InlineText text={text} />
      </bdi>
    </>
  );
}

function Presence({ userId }: { readonly userId: string | undefined }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const online = useOnline(userId);
  const seen = useChatState((state) =>
    userId === undefined ? null : (state.presence.get(userId)?.lastSeen ?? null),
  );
  if (online) {
    return <span className="font-medium text-accent-text">{t("presence.online")}</span>;
  }
  return (
    <span>
      {seen === null
        ? t("presence.offline")
        : t("presence.seen", { when: dates.brief(new Date(seen), today) })}
    </span>
  );
}
