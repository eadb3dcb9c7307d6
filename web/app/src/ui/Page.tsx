import { cx, Link } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { ArrowLeft } from "lucide-react";
import type { ReactNode } from "react";
import { useRoute } from "../browser/router";
import { usePageTitle } from "../browser/title";
import { isTabPage } from "./Tab";

/** The layout of a page next to the room list. On phones it has a back button, unless it is a tab. */
export function Page({
  title,
  actionsSlot,
  footerSlot,
  parent,
  wide,
  children,
}: {
  readonly title: string;
  /** Actions shown next to the title. */
  readonly actionsSlot?: ReactNode;
  /** Stays below the scrolling content. */
  readonly footerSlot?: ReactNode;
  /** Where the back button leads. The default is the room list. */
  readonly parent?: { readonly route: Route; readonly label: string };
  /** Whether the content uses the full width. */
  readonly wide?: boolean;
  readonly children: ReactNode;
}) {
  const t = useT();
  const back = parent?.label ?? t("app.toList");
  usePageTitle(title);
  const isTab = isTabPage(useRoute());
  return (
    <main
      id="main"
      tabIndex={-1}
      className="flex min-w-0 flex-1 flex-col outline-none [--around:var(--paper)]"
    >
      <header className="flex min-h-13 shrink-0 items-center gap-1 px-1 md:min-h-14 md:px-5">
        {!isTab && (
          <Link
            to={parent?.route ?? { page: "home" }}
            how="up"
            aria-label={back}
            title={back}
            className="inline-flex size-11 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-wash md:hidden"
          >
            <ArrowLeft size={20} aria-hidden="true" />
          </Link>
        )}
        <h1 className="flex-1 truncate text-base font-bold max-md:first:ps-3">{title}</h1>
        <div className="flex shrink-0 items-center gap-1 pe-2 md:pe-0">{actionsSlot}</div>
      </header>
      <div data-scroller className="quiet-scroll min-h-0 flex-1 overflow-y-auto">
        <div className={cx("mx-auto w-full px-4 pb-10 md:px-5", !wide && "max-w-[42rem]")}>
          {children}
        </div>
      </div>
      {footerSlot}
    </main>
  );
}
