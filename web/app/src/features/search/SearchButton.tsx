import { Search } from "lucide-react";
import { navigate, useRoute } from "../../browser/router";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { cx } from "../../ui/classes";
import { IS_APPLE } from "../../ui/shortcuts";
import { searchOf } from "./plugin";

/** The search button above the room list. Only its icon shows while the sidebar is collapsed. */
export function SearchButton({ folded }: { readonly folded: boolean }) {
  const t = useT();
  const search = searchOf(useChat());
  const here = useRoute().page === "search";

  return (
    <button
      type="button"
      aria-current={here ? "page" : undefined}
      aria-keyshortcuts="Control+K Meta+K"
      title={folded ? t("search.title") : undefined}
      onClick={() => {
        search.begin();
        navigate({ page: "search" });
      }}
      className={cx(
        "my-1 flex h-11 w-full shrink-0 items-center gap-2 rounded-lg bg-wash text-base text-ink-soft outline-offset-[-2px] hover:bg-press md:h-8.5 md:text-sm",
        folded ? "justify-center" : "px-2.5",
      )}
    >
      <Search aria-hidden="true" strokeWidth={1.75} className="size-4.5 shrink-0" />
      <span className={folded ? "sr-only" : "min-w-0 flex-1 truncate text-start"}>
        {t("search.title")}
      </span>
      {!folded && (
        <span
          aria-hidden="true"
          translate="no"
          className="hidden font-sans text-xs font-semibold md:block"
        >
          {IS_APPLE ? "⌘ K" : "Ctrl K"}
        </span>
      )}
    </button>
  );
}
