import { MessagesSquare, SlidersHorizontal, UsersRound } from "lucide-react";
import type { ReactNode } from "react";
import { type Route, useRoute } from "../../browser/router";
import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Avatar } from "../../ui/Avatar";
import { cx } from "../../ui/classes";
import { Link } from "../../ui/Link";
import { Tab } from "../../ui/Tab";
import { StatusBadge } from "../users/UserBadges";

/**
 * The sidebar footer, with links to the user's profile, the user directory and settings. On phones
 * it is a tab bar.
 */
export function SidebarFooter({
  rail,
  narrow,
  tabsSlot,
}: {
  readonly rail: boolean;
  readonly narrow: boolean;
  /** Further tabs, after the conversations. */
  readonly tabsSlot?: ReactNode;
}) {
  const t = useT();
  const self = useChatState((state) => state.self);
  const online = useChatState((state) => state.connection.status === "online");
  if (narrow) {
    return (
      <div className="-mx-2 flex border-t border-line px-1 pt-1 pb-[max(0.25rem,env(safe-area-inset-bottom))]">
        <Tab to={{ page: "home" }} label={t("footer.chats")}>
          <MessagesSquare size={23} strokeWidth={1.75} aria-hidden="true" />
        </Tab>
        {tabsSlot}
        <Tab to={{ page: "people" }} label={t("footer.people")}>
          <UsersRound size={23} strokeWidth={1.75} aria-hidden="true" />
        </Tab>
        <Tab to={{ page: "settings" }} label={t("footer.you")}>
          <Avatar id={self.userId} name={self.displayName} size="tiny" className="m-px scale-110" />
        </Tab>
      </div>
    );
  }
  return (
    <div className="py-1.5">
      {!rail && (
        <div className="flex gap-0.5">
          <FooterLink to={{ page: "people" }} label={t("footer.people")}>
            <UsersRound size={17} strokeWidth={1.75} aria-hidden="true" />
          </FooterLink>
          <FooterLink to={{ page: "settings" }} label={t("settings.title")}>
            <SlidersHorizontal size={17} strokeWidth={1.75} aria-hidden="true" />
          </FooterLink>
        </div>
      )}
      <Link
        to={{ page: "settings" }}
        title={rail ? t("profile.menu") : undefined}
        className={cx(
          "flex min-h-9 min-w-0 items-center gap-2.5 rounded-lg hover:bg-wash",
          rail ? "justify-center" : "px-1.5",
        )}
      >
        <Avatar id={self.userId} name={self.displayName} size="small" online={online} />
        <span translate="no" className={rail ? "sr-only" : "truncate font-semibold"}>
          <bdi>{self.displayName}</bdi>
        </span>
        {!rail && <StatusBadge userId={self.userId} />}
        <span className="sr-only">{t("profile.menu")}</span>
      </Link>
    </div>
  );
}

function FooterLink({
  to,
  label,
  children,
}: {
  readonly to: Route;
  readonly label: string;
  readonly children: ReactNode;
}) {
  const here = useRoute().page === to.page;
  return (
    <Link
      to={to}
      aria-current={here ? "page" : undefined}
      className={cx(
        "flex min-h-8 min-w-0 flex-1 items-center gap-2 rounded-lg px-2 text-sm",
        here
          ? "bg-raise text-ink shadow-[inset_0_0_0_1px_var(--line)]"
          : "text-ink-soft hover:bg-wash",
      )}
    >
      <span className="flex w-5 shrink-0 justify-center">{children}</span>
      <span className="truncate">{label}</span>
    </Link>
  );
}
