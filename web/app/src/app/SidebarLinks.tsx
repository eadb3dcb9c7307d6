import { useChat, useServerList } from "@kodama/chat";
import { cx, Link } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Bookmark, Inbox } from "lucide-react";
import type { ReactNode } from "react";
import { useRoute } from "../browser/router";
import { useInboxCount } from "../features/notifications/useInboxCount";

/** The sidebar links above the room list: the inbox and saved messages. */
export function SidebarLinks({ rail }: { readonly rail: boolean }) {
  const t = useT();
  const { saved } = useChat();
  const savedCount = useServerList(saved.list, ({ length }) => length);
  const count = useInboxCount();
  return (
    <ul className="pt-1 max-md:hidden">
      <li>
        <SidebarLink
          to={{ page: "inbox" }}
          label={t("inbox.title")}
          count={count}
          isNew
          rail={rail}
        >
          <Inbox size={17} strokeWidth={1.75} aria-hidden="true" />
        </SidebarLink>
      </li>
      <li>
        <SidebarLink to={{ page: "later" }} label={t("saved.title")} count={savedCount} rail={rail}>
          <Bookmark size={17} strokeWidth={1.75} aria-hidden="true" />
        </SidebarLink>
      </li>
    </ul>
  );
}

function SidebarLink({
  to,
  label,
  count,
  isNew = false,
  rail,
  children,
}: {
  readonly to: Route;
  readonly label: string;
  readonly count: number;
  /** Whether the count is of unread items. */
  readonly isNew?: boolean;
  readonly rail: boolean;
  readonly children: ReactNode;
}) {
  const t = useT();
  const { page } = useRoute();
  const here = (page === "home" ? "inbox" : page) === to.page;
  return (
    <Link
      to={to}
      title={rail ? label : undefined}
      aria-current={here ? "page" : undefined}
      className={cx(
        "flex min-h-8 items-center gap-2 rounded-lg px-2 text-sm outline-offset-[-2px]",
        rail && "relative justify-center px-0",
        isNew && count > 0 && "font-semibold text-ink",
        here
          ? "bg-raise text-ink shadow-[inset_0_0_0_1px_var(--line)]"
          : "text-ink-soft hover:bg-wash",
      )}
    >
      <span className="flex w-5 shrink-0 justify-center">{children}</span>
      <span className={rail ? "sr-only" : "min-w-0 flex-1 truncate"}>{label}</span>
      {count > 0 && !rail && (
        <span className={cx("tabular text-xs", isNew ? "text-ink" : "text-ink-faint")}>
          {isNew ? <Count count={count} /> : count}
        </span>
      )}
      {count > 0 && rail && isNew && (
        <span className="absolute top-1 inset-e-1.5 size-1.75 rounded-full bg-ink">
          <span className="sr-only">{t("inbox.new", { count })}</span>
        </span>
      )}
    </Link>
  );
}

function Count({ count }: { readonly count: number }) {
  const t = useT();
  return (
    <>
      <span aria-hidden="true">{count}</span>
      <span className="sr-only">{t("inbox.new", { count })}</span>
    </>
  );
}
