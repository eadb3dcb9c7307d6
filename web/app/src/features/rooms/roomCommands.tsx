import { isMuted, markRoomsRead } from "@kodama/chat";
import type { Command, CommandContext } from "@kodama/chat/commands";
import { canTranslateIn, translateRoom, translationsOf } from "@kodama/chat/translations";
import { isGroupMessage, type Room, type RoomNotificationSettings } from "@kodama/client";
import { copyToClipboard } from "@kodama/ui";
import { pathOf } from "@kodama/ui/browser";
import {
  Bell,
  BellOff,
  CheckCheck,
  Languages,
  Link2,
  ListFilter,
  LogOut,
  PanelRight,
  PenLine,
  Star,
  StarOff,
  UserPlus,
} from "lucide-react";
import { changeRoomSettings } from "../notifications/roomSettings";
import { AddMembersDialog } from "./AddMembersDialog";
import { CREATE_COMMANDS } from "./createCommands";
import { roomRights } from "./details/permissions";
import { RoomActionDialog } from "./RoomActionDialog";
import { changeLayout, setFavorite } from "./sidebarChanges";
import { filtersOf, layoutOf } from "./sidebarLayout";
import { MAX_TOPIC_LENGTH } from "./TopicDialog";

/** Each username after `/invite` costs a request. */
const MAX_NAMES = 20;

type RoomContext = CommandContext & { readonly room: Room };

/** Defines a command that needs a room of which the user is a member. */
function roomCommand({
  isAvailable = () => true,
  run,
  ...rest
}: Omit<Command, "isAvailable" | "run"> & {
  readonly isAvailable?: (context: RoomContext) => boolean;
  readonly run: (context: RoomContext, argument: string) => unknown;
}): Command {
  return {
    location: (t) => t("palette.thisRoom"),
    ...rest,
    isAvailable: ({ room, ...context }) => !!room?.role && isAvailable({ ...context, room }),
    run: ({ room, ...context }, argument) => room && run({ ...context, room }, argument),
  };
}

const isGuest = ({ chat }: CommandContext) => !!chat.store.getState().self.guest;
const mayEdit = (context: RoomContext) => roomRights(context.room, isGuest(context)).edits;
const mayMaintain = (context: RoomContext) => roomRights(context.room, isGuest(context)).maintains;
const isFavorite = ({ chat, room }: RoomContext) =>
  layoutOf(chat).getState().favorites.includes(room.roomId);
const isTranslated = ({ chat, room }: RoomContext) =>
  translationsOf(chat).getState().rooms.has(room.roomId);

const showAction = ({ room, showDialog }: RoomContext, kind: "leave" | "rename" | "topic") =>
  showDialog((close) => <RoomActionDialog room={room} change={{ kind }} onClose={close} />);

export const MARK_READ = roomCommand({
  title: (t) => t("room.markRead"),
  Icon: CheckCheck,
  isAvailable: ({ room }) => room.unread > 0 || !!room.unreadMentions,
  run: ({ chat, room }) => markRoomsRead(chat, [room]),
});

export const MUTED: RoomNotificationSettings = { level: "none", mutedUntil: null };

const MUTE = roomCommand({
  title: (t) => t("mute.title"),
  Icon: BellOff,
  slash: { names: ["mute"] },
  isAvailable: ({ room }) => !isMuted(room.notificationSettings),
  run: async ({ chat, t, room }) => {
    await changeRoomSettings(chat, room.roomId, MUTED);
    chat.notify(t("sidebar.muted"));
  },
});

export const UNMUTE = roomCommand({
  title: (t) => t("mute.end"),
  Icon: Bell,
  slash: { names: ["unmute"] },
  isAvailable: ({ room }) => isMuted(room.notificationSettings),
  run: ({ chat, room: { roomId, notificationSettings } }) =>
    changeRoomSettings(chat, roomId, {
      mutedUntil: null,
      ...(notificationSettings?.level === "none" && { level: null }),
    }),
});

export const FAVORITE = roomCommand({
  title: (t) => t("section.favorite"),
  keywords: ["star"],
  Icon: Star,
  isAvailable: (context) => !isFavorite(context),
  run: ({ chat, room }) => changeLayout(chat, setFavorite(room.roomId, true)),
});

export const UNFAVORITE = roomCommand({
  title: (t) => t("section.unfavorite"),
  keywords: ["unstar"],
  Icon: StarOff,
  isAvailable: isFavorite,
  run: ({ chat, room }) => changeLayout(chat, setFavorite(room.roomId, false)),
});

export const TRANSLATE = roomCommand({
  title: (t) => t("translation.start"),
  Icon: Languages,
  isAvailable: (context) =>
    canTranslateIn(context.chat, context.room.roomId) && !isTranslated(context),
  run: ({ chat, room }) => translateRoom(chat, room.roomId, true),
});

export const STOP_TRANSLATING = roomCommand({
  title: (t) => t("translation.stop"),
  Icon: Languages,
  isAvailable: (context) =>
    canTranslateIn(context.chat, context.room.roomId) && isTranslated(context),
  run: ({ chat, room }) => translateRoom(chat, room.roomId, false),
});

export const COPY_LINK = roomCommand({
  title: (t) => t("message.copyLink"),
  Icon: Link2,
  run: async ({ chat, t, room: { roomId } }) => {
    const isCopied = await copyToClipboard(location.origin + pathOf({ page: "room", roomId }));
    chat.notify(t(isCopied ? "message.linkCopied" : "message.copyFailed"));
  },
});

export const SHOW_DETAILS = roomCommand({
  title: (t) => t("room.details"),
  keywords: ["members", "files", "pins", "channel settings"],
  Icon: PanelRight,
  run: ({ navigate, room: { roomId } }) => navigate({ page: "room", roomId, panel: "about" }),
});

export const LEAVE = roomCommand({
  title: (t) => t("admin.leave"),
  Icon: LogOut,
  danger: true,
  slash: { names: ["leave"] },
  isAvailable: ({ room }) => room.roomType !== "direct" && !room.managed,
  run: (context) => showAction(context, "leave"),
});

const RENAME = roomCommand({
  title: (t) => t("admin.rename"),
  Icon: PenLine,
  isAvailable: mayEdit,
  run: (context) => showAction(context, "rename"),
});

const SET_TOPIC = roomCommand({
  title: (t) => t("topic.edit"),
  Icon: PenLine,
  slash: { names: ["topic"], usage: (t) => t("slash.usage.text") },
  isAvailable: mayMaintain,
  run: (context, topic) => {
    const { chat, t, room } = context;
    if ([...topic].length > MAX_TOPIC_LENGTH) {
      chat.notify(t("topic.tooLong", { max: MAX_TOPIC_LENGTH }));
      return false;
    }
    return topic ? chat.rooms.update(room.roomId, { topic }) : showAction(context, "topic");
  },
});

const ADD_MEMBERS = roomCommand({
  title: (t) => t("palette.addMembers"),
  Icon: UserPlus,
  slash: { names: ["invite"], usage: (t) => t("slash.usage.users") },
  isAvailable: (context) =>
    !isGuest(context) &&
    !context.room.managed &&
    (mayMaintain(context) || isGroupMessage(context.room)),
  run: async ({ chat, room, showDialog }, argument) => {
    const names = [...new Set(argument.toLowerCase().match(/[^\s,、@＠]+/g))];
    const found = await Promise.all(
      names
        .slice(0, MAX_NAMES)
        .map(async (name) =>
          (await chat.users.find(name)).filter(({ username }) => username.toLowerCase() === name),
        ),
    );
    const users = found.flat();
    await showDialog((close) => <AddMembersDialog room={room} initial={users} onClose={close} />);
    return users.length === names.length;
  },
});

const UNREAD_ONLY: Command = {
  title: (t) => t("sidebar.unreadOnly"),
  location: (t) => t("sidebar.label"),
  keywords: ["filter"],
  Icon: ListFilter,
  run: ({ chat }) => filtersOf(chat).setState((on) => (on.length > 0 ? [] : ["unread"]), true),
};

export const ROOM_COMMANDS: readonly Command[] = [
  ...CREATE_COMMANDS,
  ADD_MEMBERS,
  SET_TOPIC,
  MUTE,
  UNMUTE,
  MARK_READ,
  FAVORITE,
  UNFAVORITE,
  TRANSLATE,
  STOP_TRANSLATING,
  COPY_LINK,
  SHOW_DETAILS,
  RENAME,
  LEAVE,
  UNREAD_ONLY,
];
