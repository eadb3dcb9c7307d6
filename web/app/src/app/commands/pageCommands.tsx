import { allUnreadPositions, isNotes, markRead } from "@kodama/chat";
import type { Command } from "@kodama/chat/commands";
import { plainEmojiSlot } from "@kodama/chat/conversation";
import { openDirect } from "@kodama/chat/users";
import { type GlobalShortcut, lazyComponent, runShortcut } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import type { PlainKey } from "@kodama/ui/i18n";
import {
  AtSign,
  BellOff,
  Bookmark,
  BookOpen,
  CheckCheck,
  ChevronsDown,
  Inbox,
  Keyboard,
  ListTodo,
  MessagesSquare,
  NotebookPen,
  Pencil,
  Search,
  SlidersHorizontal,
  Smile,
  UserPlus,
  UsersRound,
} from "lucide-react";
import { BASE } from "../../browser/base";
import { searchRoute } from "../../features/search/view";
import { StatusDialog } from "../../features/users/StatusDialog";

const AvailabilityDialog = lazyComponent(
  () => import("../../features/notifications/AvailabilityDialog"),
);
const InviteDialog = lazyComponent(() => import("../../features/invitations/InviteDialog"));

function page(
  route: Route,
  title: PlainKey,
  Icon: Command["Icon"],
  ...keywords: string[]
): Command {
  return { title: (t) => t(title), keywords, Icon, run: ({ navigate }) => navigate(route) };
}

/** Defines a command that does what its key does. */
function shortcut(name: GlobalShortcut, title: PlainKey, Icon: Command["Icon"]): Command {
  return { title: (t) => t(title), Icon, shortcut: name, run: () => runShortcut(name) };
}

/** The pages, and the actions that need no room. */
export const PAGE_COMMANDS: readonly Command[] = [
  {
    title: (t) => t("invite.people"),
    keywords: ["invite", "invitation", "招待"],
    Icon: UserPlus,
    isAvailable: ({ chat }) => {
      const { guest, permissions } = chat.store.getState().self;
      return !guest && (permissions?.some((name) => name.startsWith("invite_")) ?? true);
    },
    run: ({ showDialog }) => showDialog((close) => <InviteDialog onClose={close} />),
  },
  {
    title: (t) => t("status.set"),
    Icon: Smile,
    isAvailable: ({ chat }) => !chat.store.getState().self.managed,
    slash: { names: ["status"], usage: (t) => t("slash.usage.text") },
    run: async ({ chat, showDialog }, text) => {
      await showDialog((close) => (
        <StatusDialog initialText={text} emojiSlot={plainEmojiSlot} onClose={close} />
      ));
      return text === "" || chat.store.getState().self.status?.text === text;
    },
  },
  {
    title: (t) => t("notify.pause"),
    keywords: ["do not disturb", "snooze"],
    Icon: BellOff,
    slash: { names: ["dnd"] },
    run: ({ showDialog }) =>
      showDialog((close) => <AvailabilityDialog emojiSlot={plainEmojiSlot} onClose={close} />),
  },
  page({ page: "settings" }, "settings.title", SlidersHorizontal, "preferences"),
  page({ page: "inbox" }, "inbox.title", Inbox, "unread", "home"),
  page({ page: "inbox", filter: "mentions" }, "inbox.mentions", AtSign),
  page({ page: "inbox", filter: "threads" }, "inbox.threads", MessagesSquare),
  page({ page: "inbox", filter: "drafts" }, "inbox.drafts", Pencil),
  page({ page: "later" }, "saved.title", Bookmark, "saved", "reminders", "scheduled messages"),
  page({ page: "later", filter: "tasks" }, "requests.title", ListTodo, "approvals", "to do"),
  page({ page: "people" }, "footer.people", UsersRound, "directory"),
  {
    title: (t) => t("switcher.search"),
    Icon: Search,
    slash: { names: ["search"], usage: (t) => t("slash.usage.text") },
    run: ({ navigate }, query) => navigate(searchRoute({ text: query })),
  },
  {
    title: (t) => t("room.notes"),
    Icon: NotebookPen,
    // Once the conversation exists, the palette lists it among the rooms.
    isAvailable: ({ chat }) => {
      const { self, rooms } = chat.store.getState();
      return !self.managed && ![...rooms.values()].some(isNotes);
    },
    run: ({ chat, navigate }) => openDirect(chat, navigate, chat.store.getState().self),
  },
  {
    title: (t) => t("inbox.markRead.all"),
    Icon: CheckCheck,
    run: ({ chat, t }) => {
      const unread = allUnreadPositions(chat);
      return unread.length > 0 ? markRead(chat, unread) : chat.notify(t("inbox.all.none"));
    },
  },
  shortcut("nextUnread", "keys.unread", ChevronsDown),
  { ...shortcut("shortcuts", "keys.title", Keyboard), slash: { names: ["shortcuts"] } },
  {
    title: (t) => t("settings.manual"),
    keywords: ["help", "manual", "documentation"],
    Icon: BookOpen,
    run: () => void open(`${BASE}/manual/user/getting-started.html`, "_blank", "noreferrer"),
  },
];
