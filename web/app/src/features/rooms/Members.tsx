import type { Member, Role, Room } from "@kodama/client";
import {
  Ban,
  Crown,
  Ellipsis,
  MessageCircle,
  ShieldCheck,
  ShieldMinus,
  UserCheck,
  UserMinus,
  Users,
} from "lucide-react";
import { useMemo, useState } from "react";
import { navigate } from "../../browser/router";
import { useChat, useChatState, useIsBlocked, useIsGuest } from "../../chat/context";
import { byRank, NO_MEMBERS } from "../../chat/store/members";
import { nameOf, useOnline } from "../../chat/store/names";
import { useLanguage, useT } from "../../i18n/i18n";
import { isolateName, Sentence } from "../../i18n/Sentence";
import { useAction } from "../../requests/useAction";
import { matchRank } from "../../text/fold";
import { Avatar } from "../../ui/Avatar";
import { Button, IconButton } from "../../ui/Button";
import { Menu, MenuItem, MenuSeparator } from "../../ui/Menu";
import { ErrorNotice } from "../../ui/Notice";
import { Spinner } from "../../ui/Spinner";
import { BlockMenuItem } from "../moderation/BlockControls";
import { StatusBadge } from "../users/UserBadges";

/** Lists a room's members with the actions available for each. */
export function Members({
  room,
  onInvite,
  onRemove,
  onBan,
  onTransferOwnership,
}: {
  readonly room: Room;
  readonly onInvite: () => void;
  readonly onRemove: (member: Member) => void;
  readonly onBan: (member: Member) => void;
  readonly onTransferOwnership: (member: Member) => void;
}) {
  const t = useT();
  const isGuest = useIsGuest();
  const chat = useChat();
  const administers = room.role === "owner" || room.role === "admin";
  const language = useLanguage((state) => state.language);
  const list = useChatState((state) => state.members.get(room.roomId)) ?? NO_MEMBERS;
  const sorted = useMemo(() => byRank(list, language), [list, language]);
  const [filter, setFilter] = useState("");
  const changing = useAction();
  const shown = sorted.filter(({ displayName, username, reading = "" }) =>
    [displayName, username, reading].some((name) => matchRank(name, filter) !== undefined),
  );
  const bots = shown.filter(({ bot }) => bot);
  // The confirmation must say which of two users with the same name is meant.
  const withFullName = (member: Member) => ({
    ...member,
    displayName: nameOf(chat.store.getState(), member.userId) ?? member.displayName,
  });
  const item = (member: Member) => (
    <li
      key={member.userId}
      className="[contain-intrinsic-size:auto_3.25rem] [content-visibility:auto]"
    >
      <MemberItem
        room={room}
        member={member}
        onRole={(role) =>
          void changing.run(() => chat.members.setRole(room.roomId, member.userId, role))
        }
        onDirect={(direct) =>
          void changing.run(() => chat.members.setDirect(room.roomId, member.userId, direct))
        }
        onMessage={() =>
          void changing.run(async () => {
            const { roomId } = await chat.rooms.direct(member);
            navigate({ page: "room", roomId });
          })
        }
        onRemove={() => onRemove(withFullName(member))}
        onBan={() => onBan(withFullName(member))}
        onTransferOwnership={() => onTransferOwnership(withFullName(member))}
      />
    </li>
  );
  return (
    <section aria-label={t("members.title")} className="px-2 pt-3">
      <div className="flex min-h-10 items-center gap-2 px-3 pb-1">
        <h3 className="flex-1 text-sm font-bold">
          {t("room.members", { count: room.membersCount })}
        </h3>
        {administers && !isGuest && !room.archived && room.roomType !== "direct" && (
          <Button size="small" onClick={onInvite}>
            {t("members.invite")}
          </Button>
        )}
      </div>
      {list.byId.size > 8 && (
        <div className="px-3 pb-2">
          <input
            type="search"
            value={filter}
            aria-label={t("members.filter")}
            placeholder={t("members.filter")}
            onChange={(event) => setFilter(event.target.value)}
            className="h-9 w-full rounded-lg border border-edge bg-raise px-3 text-sm placeholder:text-ink-faint"
          />
        </div>
      )}
      {changing.error !== null && <ErrorNotice>{changing.error}</ErrorNotice>}
      {list.status === "loading" && (
        <div className="flex justify-center p-4">
          <Spinner label={t("app.loading")} />
        </div>
      )}
      {list.status === "failed" && (
        <div className="flex justify-center p-4">
          <Button onClick={() => void chat.members.load(room.roomId)}>{t("app.retry")}</Button>
        </div>
      )}
      <ul>{shown.filter(({ bot }) => !bot).map(item)}</ul>
      {bots.length > 0 && (
        <>
          <h4 className="px-3 pt-3 pb-1 text-fine font-semibold text-ink-faint">
            {t("bots.title")}
          </h4>
          <ul>{bots.map(item)}</ul>
        </>
      )}
    </section>
  );
}

function MemberItem({
  room,
  member,
  onRole,
  onDirect,
  onMessage,
  onRemove,
  onBan,
  onTransferOwnership,
}: {
  readonly room: Room;
  readonly member: Member;
  readonly onRole: (role: Exclude<Role, "owner">) => void;
  readonly onDirect: (direct: boolean) => void;
  readonly onMessage: () => void;
  readonly onRemove: () => void;
  readonly onBan: () => void;
  readonly onTransferOwnership: () => void;
}) {
  const t = useT();
  const selfId = useChatState((state) => state.self.userId);
  const connected = useChatState((state) => state.connection.status === "online");
  const isSelf = member.userId === selfId;
  const present = useOnline(member.userId);
  const name = useChatState((state) => nameOf(state, member.userId)) ?? member.displayName;
  const isBlocked = useIsBlocked(member.userId);
  const mayChangeRole = room.role === "owner" && member.role !== "owner" && !member.bot;
  const mayRemove =
    room.roomType !== "direct" &&
    !isSelf &&
    member.role !== "owner" &&
    (room.role === "owner" || (room.role === "admin" && member.role === "member"));
  const { sources = [] } = member;
  const isDirect = sources.some(({ type }) => type === "direct");
  const hasGroup = sources.some(({ type }) => type !== "direct");
  const mayChangeSource = hasGroup && (isDirect ? mayRemove : !isSelf && room.role !== "member");
  // Most bots do not read direct messages. One that does can be found by name.
  const mayMessage = !isSelf && !member.bot && !member.deactivated && room.roomType !== "direct";
  return (
    <div className="flex min-h-13 items-center gap-3 rounded-lg px-3 py-1.5">
      <Avatar id={member.userId} name={member.displayName} online={isSelf ? connected : present} />
      <div className="min-w-0 flex-1">
        <p className="flex gap-1.5 text-sm font-medium" title={member.displayName}>
          <span className="truncate">
            <Sentence
              text={
                isSelf
                  ? t("members.you", { name: isolateName(member.displayName) })
                  : isolateName(member.displayName)
              }
            />
          </span>
          <StatusBadge userId={member.userId} />
        </p>
        <p translate="no" className="truncate text-xs text-ink-faint">
          {`@${member.username}`}
        </p>
        {hasGroup && (
          <p className="text-xs wrap-anywhere text-ink-faint">
            {sources
              .map(({ type, handle = "" }) => t(`members.source.${type}`, { handle }))
              .join(" · ")}
          </p>
        )}
      </div>
      {member.role !== "member" && (
        <span className="shrink-0 text-fine text-ink-faint">{t(`role.${member.role}`)}</span>
      )}
      {(mayMessage || mayChangeRole || mayChangeSource || mayRemove) && (
        <Menu
          trigger={
            <IconButton label={t("members.actions", { name })}>
              <Ellipsis size={18} aria-hidden="true" />
            </IconButton>
          }
        >
          {mayMessage && !isBlocked && (
            <MenuItem icon={<MessageCircle size={16} />} onSelect={onMessage}>
              {t("members.message")}
            </MenuItem>
          )}
          {mayChangeRole &&
            (member.role === "admin" ? (
              <MenuItem icon={<ShieldMinus size={16} />} onSelect={() => onRole("member")}>
                {t("members.makeMember")}
              </MenuItem>
            ) : (
              <MenuItem icon={<ShieldCheck size={16} />} onSelect={() => onRole("admin")}>
                {t("members.makeAdmin")}
              </MenuItem>
            ))}
          {mayChangeRole && !member.deactivated && (
            <MenuItem icon={<Crown size={16} />} onSelect={onTransferOwnership}>
              {t("members.handOver")}
            </MenuItem>
          )}
          {mayChangeSource && (
            <MenuItem
              icon={isDirect ? <Users size={16} /> : <UserCheck size={16} />}
              onSelect={() => onDirect(!isDirect)}
            >
              {t(isDirect ? "members.removeDirect" : "members.addDirect")}
            </MenuItem>
          )}
          {mayMessage && <BlockMenuItem userId={member.userId} />}
          {mayRemove && (
            <>
              {(mayMessage || mayChangeRole || mayChangeSource) && <MenuSeparator />}
              <MenuItem danger icon={<UserMinus size={16} />} onSelect={onRemove}>
                {t("members.remove")}
              </MenuItem>
              {!member.bot && (
                <MenuItem danger icon={<Ban size={16} />} onSelect={onBan}>
                  {t("ban.open")}
                </MenuItem>
              )}
            </>
          )}
        </Menu>
      )}
    </div>
  );
}
