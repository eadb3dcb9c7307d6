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
    <div className={cx("flex items-center gap-0.5 py-1.5", rail && "justify-center")}>
      <Link
        to={{ page: "settings" }}
        title={rail ? t("profile.menu") : undefined}
        className={cx(
          "flex min-h-9 min-w-0 items-center gap-2.5 rounded-lg hover:bg-wash",
          rail ? "px-1" : "flex-1 px-1.5",
        )}
      >
        <Avatar id={self.userId} name={self.displayName} size="small" online={online} />
        <span translate="no" className={rail ? "sr-only" : "truncate font-semibold"}>
          <bdi>{self.displayName}</bdi>
        </span>
        {!rail && <StatusBadge userId={self.userId} />}
        <span className="sr-only">{t("profile.menu")}</span>
      </Link>
      {!rail && (
        <>
          <IconLink to={{ page: "people" }} label={t("footer.people")}>
            <UsersRound size={18} strokeWidth={1.75} aria-hidden="true" />
          </IconLink>
          <IconLink to={{ page: "settings" }} label={t("settings.title")}>
            <SlidersHorizontal size={18} strokeWidth={1.75} aria-hidden="true" />
          </IconLink>
        </>
      )}
    </div>
  );
}

function IconLink({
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
      aria-label={label}
      title={label}
      aria-current={here ? "page" : undefined}
      className={cx(
        "flex size-8 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-wash hover:text-ink",
        here && "bg-press text-ink",
      )}
    >
      {children}
    </Link>
  );
}
