import { cx, IS_APPLE } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Search } from "lucide-react";

/** Opens the command palette. Only its icon shows while the sidebar is collapsed. */
export function SearchButton({
  folded,
  onPress,
}: {
  readonly folded: boolean;
  readonly onPress: () => void;
}) {
  const t = useT();
  return (
    <button
      type="button"
      aria-haspopup="dialog"
      aria-keyshortcuts="Control+K Meta+K"
      title={folded ? t("search.title") : undefined}
      onClick={onPress}
      className={cx(
        "flex h-11 min-w-0 flex-1 items-center gap-2 rounded-lg bg-wash text-base text-ink-soft outline-offset-[-2px] hover:bg-press md:h-8.5 md:text-sm",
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
