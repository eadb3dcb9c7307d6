import { isDirectMessage, isInRoom, type Message, type Room } from "@kodama/client";
import { copyToClipboard } from "@kodama/ui";
import { host, type Navigation } from "@kodama/ui/browser";
import { currentTranslator, useLanguage } from "@kodama/ui/i18n";
import {
  AlarmClock,
  BellOff,
  Bookmark,
  BookmarkX,
  CircleSlash,
  Copy,
  Eye,
  Flag,
  Forward,
  Languages,
  Link,
  ListTodo,
  Lock,
  MailPlus,
  MessagesSquare,
  NotebookText,
  Pencil,
  Pin,
  PinOff,
  Reply,
  Trash2,
  Unlink,
  UsersRound,
} from "lucide-react";
import type { ReactNode } from "react";
import type { Chat } from "../../chat/chat";
import { fullText } from "../../content/parts";
import { withoutMarkers } from "../../markdown/markers";
import { draftKeyOf } from "../drafts/draftKey";
import { startEdit } from "../drafts/editing";
import { draftsOf } from "../drafts/plugin";
import { showReportDialog, toggleBlock } from "../moderation/actions";
import {
  canTranslateIn,
  isTranslatable,
  shownTranslation,
  translateMessage,
  translateRoom,
  translationsOf,
} from "../translations/translations";
import { type MessageDialog, showMessageDialog } from "./dialogs/openDialog";
import { deleteMessage, markUnread, pin } from "./messageChanges";
import { canEdit, canPost, isWritable, managesAsMember } from "./permissions";

/** Renders the full emoji picker and calls back with the chosen emoji. */
export type EmojiSlot = (onChoose: (emoji: string) => void) => ReactNode;

/** A built-in message action. The menu, the phone sheet and the keyboard shortcuts share these. */
export interface MessageAction {
  readonly name:
    | "quote"
    | "thread"
    | "save"
    | "edit"
    | "copy"
    | "copyLink"
    | "pin"
    | "translate"
    | "translateRoom"
    | MessageDialog
    | "markUnread"
    | "report"
    | "block"
    | "delete";
  readonly label:
    | "message.quote"
    | "message.thread"
    | "message.save"
    | "message.unsave"
    | "message.markUnread"
    | "message.edit"
    | "message.copyText"
    | "message.copyLink"
    | "message.reactors"
    | "message.pin"
    | "message.unpin"
    | "forward.action"
    | "translation.translate"
    | "translation.showOriginal"
    | "translation.start"
    | "translation.stop"
    | "reminder.open"
    | "request.make.task"
    | "readers.open"
    | "poll.close"
    | "links.remove"
    | "note.shareAs"
    | "diagnostics.title"
    | "report.open"
    | "block.user"
    | "unblock.user"
    | "message.delete";
  readonly icon: ReactNode;
  readonly danger?: true;
  /** Whether the action has a dedicated toolbar button next to the menu. */
  readonly isInToolbar?: true;
  readonly run: () => unknown;
}

/** The actions that change a message or reply to it. */
const WRITE_ACTIONS: readonly MessageAction["name"][] = [
  "quote",
  "edit",
  "pin",
  "closePoll",
  "removeLinks",
];

/** The actions whose result only the web app shows. */
const APP_ACTIONS: readonly MessageAction["name"][] = [
  "save",
  "forward",
  "remind",
  "copyLink",
  "pin",
  "diagnostics",
];

/** Returns the actions available to the user for a message, except reactions. */
export function messageActions(
  chat: Chat,
  { navigate, pathOf }: Pick<Navigation, "navigate" | "pathOf">,
  message: Message,
  room: Room,
  /** The thread's root message, if the message is shown in a thread. */
  rootSeq: number | undefined,
): readonly MessageAction[] {
  const isOwn = message.userId === chat.client.userId;
  const leads = room.role === "admin" || room.role === "owner";
  const { blocked, self, members } = chat.store.getState();
  const moderates = leads && !isDirectMessage(room);
  const isBlocked = blocked.has(message.userId);
  const list = members.get(room.roomId);
  // A guest cannot block a former member, who is hidden from them.
  const isHidden = self.guest && list?.complete && !list.byId.has(message.userId);
  const isPinned = message.pinnedAt !== undefined;
  const isSaved = chat.saved.has(message.messageId);
  const path = pathOf({ page: "room", roomId: message.roomId, seq: message.seq });
  const all: readonly (MessageAction | false)[] = [
    (rootSeq !== undefined || canPost(chat, room)) && {
      name: "quote",
      label: "message.quote",
      icon: <Reply size={17} aria-hidden="true" />,
      run: () => draftsOf(chat).update(draftKeyOf(room.roomId, rootSeq), { quoteSeq: message.seq }),
    },
    rootSeq === undefined &&
      !chat.inlinesReplies && {
        name: "thread",
        label: "message.thread",
        icon: <MessagesSquare size={17} aria-hidden="true" />,
        isInToolbar: true,
        run: () => {
          const root = message.threadSeq ?? message.seq;
          navigate({ page: "room", roomId: room.roomId, panel: "thread", root });
        },
      },
    {
      name: "save",
      label: isSaved ? "message.unsave" : "message.save",
      icon: isSaved ? (
        <BookmarkX size={17} aria-hidden="true" />
      ) : (
        <Bookmark size={17} aria-hidden="true" />
      ),
      run: () => chat.attempt(() => chat.saved.toggle(message)),
    },
    canEdit(chat, room, message) &&
      !message.call && {
        name: "edit",
        label: "message.edit",
        icon: <Pencil size={17} aria-hidden="true" />,
        run: () => startEdit(message),
      },
    (isOwn || moderates) &&
      message.poll !== undefined &&
      !message.poll.closed && {
        name: "closePoll",
        label: "poll.close",
        icon: <Lock size={17} aria-hidden="true" />,
        run: () => showMessageDialog("closePoll", message),
      },
    isOwn &&
      (message.links?.length ?? 0) > 0 && {
        name: "removeLinks",
        label: "links.remove",
        icon: <Unlink size={17} aria-hidden="true" />,
        run: () => showMessageDialog("removeLinks", message),
      },
    ["text", "file"].includes(message.messageType) && {
      name: "forward",
      label: "forward.action",
      icon: <Forward size={17} aria-hidden="true" />,
      run: () => showMessageDialog("forward", message),
    },
    isOrdinary(message) &&
      canPost(chat, room) && {
        name: "request",
        label: "request.make.task",
        icon: <ListTodo size={17} aria-hidden="true" />,
        run: () => showMessageDialog("request", message),
      },
    {
      name: "remind",
      label: "reminder.open",
      icon: <AlarmClock size={17} aria-hidden="true" />,
      run: () => showMessageDialog("remind", message),
    },
    {
      name: "copy",
      label: "message.copyText",
      icon: <Copy size={17} aria-hidden="true" />,
      run: () => showToast(chat, withoutMarkers(fullText(message)), "message.copied"),
    },
    {
      name: "copyLink",
      label: "message.copyLink",
      icon: <Link size={17} aria-hidden="true" />,
      run: () => showToast(chat, location.origin + path, "message.linkCopied"),
    },
    ((room.roomType !== "channel" && room.postsFrom !== "admins") ||
      leads ||
      managesAsMember(room, !!self.guest)) && {
      name: "pin",
      label: isPinned ? "message.unpin" : "message.pin",
      icon: isPinned ? (
        <PinOff size={17} aria-hidden="true" />
      ) : (
        <Pin size={17} aria-hidden="true" />
      ),
      run: () => pin(chat, message),
    },
    isOwn &&
      isWritable(chat, room) &&
      isOrdinary(message) &&
      message.messageType === "text" &&
      !message.forwarded && {
        name: "shareAsNote",
        label: "note.shareAs",
        icon: <NotebookText size={17} aria-hidden="true" />,
        run: () => showMessageDialog("shareAsNote", message),
      },
    message.reactions !== undefined &&
      message.reactions.length > 0 && {
        name: "reactors",
        label: "message.reactors",
        icon: <UsersRound size={17} aria-hidden="true" />,
        run: () => showMessageDialog("reactors", message),
      },
    ...translationActions(chat, message),
    room.roomType !== "direct" && {
      name: "readers",
      label: "readers.open",
      icon: <Eye size={17} aria-hidden="true" />,
      run: () => showMessageDialog("readers", message),
    },
    {
      name: "markUnread",
      label: "message.markUnread",
      icon: <MailPlus size={17} aria-hidden="true" />,
      run: () =>
        (isInRoom(message) || chat.inlinesReplies) && (rootSeq ?? message.seq) === message.seq
          ? markUnread(chat, message, room)
          : chat.reads.markThreadUnread(message),
    },
    !isOwn && {
      name: "diagnostics",
      label: "diagnostics.title",
      icon: <BellOff size={17} aria-hidden="true" />,
      run: () => showMessageDialog("diagnostics", message),
    },
    !isOwn && {
      name: "report",
      label: "report.open",
      icon: <Flag size={17} aria-hidden="true" />,
      run: () => showReportDialog(message),
    },
    !isOwn &&
      (isBlocked || !isHidden) && {
        name: "block",
        label: isBlocked ? "unblock.user" : "block.user",
        icon: <CircleSlash size={17} aria-hidden="true" />,
        run: () => toggleBlock(chat, message.userId),
      },
    (isOwn || moderates) && {
      name: "delete",
      label: "message.delete",
      icon: <Trash2 size={17} aria-hidden="true" />,
      danger: true,
      run: () => deleteMessage(chat, message),
    },
  ];
  return all
    .filter((action) => action !== false)
    .filter(({ name }) => !(host.isEmbedded && APP_ACTIONS.includes(name)))
    .filter(({ name }) =>
      name === "delete" ? !room.archived : isWritable(chat, room) || !WRITE_ACTIONS.includes(name),
    );
}

/** The room's action is here too, because an embedded conversation has no room menu. */
function translationActions(chat: Chat, message: Message): readonly (MessageAction | false)[] {
  const { roomId } = message;
  if (!canTranslateIn(chat, roomId)) {
    return [];
  }
  const state = translationsOf(chat).getState();
  const isShown = shownTranslation(state, message, useLanguage.getState().language) !== undefined;
  const isRoomOn = state.rooms.has(roomId);
  const icon = <Languages size={17} aria-hidden="true" />;
  return [
    isTranslatable(chat, message) && {
      name: "translate",
      label: isShown ? "translation.showOriginal" : "translation.translate",
      icon,
      run: () => translateMessage(chat, message, !isShown),
    },
    {
      name: "translateRoom",
      label: isRoomOn ? "translation.stop" : "translation.start",
      icon,
      run: () => translateRoom(chat, roomId, !isRoomOn),
    },
  ];
}

/** Whether a message has no special kind yet, so that it can get one. */
function isOrdinary({ poll, confirmations, call, streaming, request, note }: Message): boolean {
  return !(poll || confirmations || call || streaming || request || note);
}

async function showToast(
  chat: Chat,
  text: string,
  done: "message.copied" | "message.linkCopied",
): Promise<void> {
  const t = currentTranslator();
  chat.notify(t((await copyToClipboard(text)) ? done : "message.copyFailed"));
}
