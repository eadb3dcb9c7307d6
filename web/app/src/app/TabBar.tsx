import { useChatState } from "@kodama/chat";
import { Avatar } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Bookmark, Inbox, MessagesSquare, UsersRound } from "lucide-react";
import { useInboxCount } from "../features/notifications/useInboxCount";
import { Tab } from "../ui/Tab";

const ICON = { size: 23, strokeWidth: 1.75, "aria-hidden": true };

/** The bottom navigation on phones. */
export function TabBar() {
  const t = useT();
  const self = useChatState((state) => state.self);
  const count = useInboxCount();
  return (
    <nav
      aria-label={t("footer.tabs")}
      className="flex shrink-0 border-t border-line bg-paper px-1 pt-1 pb-[max(0.25rem,env(safe-area-inset-bottom))] print:hidden"
    >
      <Tab to={{ page: "home" }} label={t("footer.chats")}>
        <MessagesSquare {...ICON} />
      </Tab>
      <Tab
        to={{ page: "inbox" }}
        label={t("inbox.title")}
        badge={count > 0 ? { count, label: t("inbox.new", { count }) } : undefined}
      >
        <Inbox {...ICON} />
      </Tab>
      <Tab to={{ page: "later" }} label={t("saved.title")}>
        <Bookmark {...ICON} />
      </Tab>
      <Tab to={{ page: "people" }} label={t("footer.people")}>
        <UsersRound {...ICON} />
      </Tab>
      <Tab to={{ page: "settings" }} label={t("footer.you")}>
        <Avatar id={self.userId} name={self.displayName} size="tiny" className="m-px scale-110" />
      </Tab>
    </nav>
  );
}
