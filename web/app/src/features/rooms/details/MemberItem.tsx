import { nameOf, useChatState, useIsBlocked, useIsManaged, useOnline } from "@kodama/chat";
import { opensProfile, ProfileButton, StatusBadge } from "@kodama/chat/users";
import type { Member, Role, Room } from "@kodama/client";
import { Avatar, IconButton, Menu, MenuItem, MenuSeparator } from "@kodama/ui";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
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
import { BlockMenuItem } from "../../moderation/BlockControls";
import { UserCaption } from "../../users/UserCaption";
import { useRoomRights } from "./permissions";

/** A member's row, with the actions that the user's role allows. */
export function MemberItem({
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
  const isManaged = useIsManaged();
  const isSelf = member.userId === selfId;
  const present = useOnline(member.userId);
  const name = useChatState((state) => nameOf(state, member.userId)) ?? member.displayName;
  const isBlocked = useIsBlocked(member.userId);
  const { owns, manages } = useRoomRights(room);
  const mayChangeRole = owns && member.role !== "owner" && !member.bot;
  const mayRemove =
    manages && !isSelf && member.role !== "owner" && (owns || member.role === "member");
  const { sources = [] } = member;
  const isDirect = sources.some(({ type }) => type === "direct");
  const hasGroup = sources.some(({ type }) => type !== "direct");
  const mayChangeSource = hasGroup && (isDirect ? mayRemove : !isSelf && manages);
  // Most bots do not read direct messages. One that does can be found by name.
  const mayMessage =
    !isManaged && !isSelf && !member.bot && !member.deactivated && room.roomType !== "direct";
  return (
    <div className="flex min-h-13 items-center gap-3 rounded-lg px-3 py-1.5">
      <span {...opensProfile(member.userId)} className="flex cursor-pointer">
        <Avatar
          id={member.userId}
          name={member.displayName}
          online={isSelf ? connected : present}
        />
      </span>
      <div className="min-w-0 flex-1">
        <p className="flex gap-1.5 text-sm font-medium" title={member.displayName}>
          <ProfileButton userId={member.userId} className="truncate hover:underline">
            <Sentence
              text={
                isSelf
                  ? t("members.you", { name: isolateName(member.displayName) })
                  : isolateName(member.displayName)
              }
            />
          </ProfileButton>
          <StatusBadge userId={member.userId} />
        </p>
        <UserCaption user={member} className="text-xs" />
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
