import { cx, Link } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import type { ReactNode } from "react";
import { useRoute } from "../browser/router";

/** Whether phones show the tab bar on this page, instead of a back button. */
export function isTabPage({ page }: Route): boolean {
  return ["home", "inbox", "later", "people", "settings"].includes(page);
}

/** A tab in the bottom navigation bar on phones. */
export function Tab({
  to,
  label,
  badge,
  children,
}: {
  readonly to: Route;
  readonly label: string;
  /** The unread count and its accessible label. */
  readonly badge?: { readonly count: number; readonly label: string } | undefined;
  readonly children: ReactNode;
}) {
  const here = useRoute().page === to.page;
  return (
    <Link
      to={to}
      aria-current={here ? "page" : undefined}
      className={cx(
        "relative flex min-h-12.5 min-w-0 flex-1 flex-col items-center justify-center gap-px rounded-lg text-[0.6875rem] font-semibold",
        here ? "text-ink" : "text-ink-faint",
      )}
    >
      {children}
      <span className="max-w-full truncate">{label}</span>
      {badge && (
        <span className="tabular absolute top-0.5 inset-s-1/2 ms-1 min-w-4.5 rounded-full bg-ink px-1 text-center text-xs leading-4.5 font-bold text-paper">
          <span aria-hidden="true">{badge.count > 99 ? "99+" : badge.count}</span>
          <span className="sr-only">{badge.label}</span>
        </span>
      )}
    </Link>
  );
}
