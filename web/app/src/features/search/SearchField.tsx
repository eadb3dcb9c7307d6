import { useChat } from "@kodama/chat";
import { isComposing } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ArrowLeft, Search, X } from "lucide-react";
import type { Ref } from "react";
import { useStore } from "zustand";
import { navigate, previousRoute } from "../../browser/router";
import { searchOf } from "./plugin";

function leave(): void {
  const previous = previousRoute();
  navigate(previous.page === "search" ? { page: "home" } : previous, "up");
}

/** The field for users, rooms and messages. Escape clears it, and then leaves the page. */
export function SearchField({
  ref,
  onCaret,
  onWrite,
  onBlur,
}: {
  readonly ref: Ref<HTMLInputElement>;
  readonly onCaret: (position: number) => void;
  readonly onWrite: (text: string) => void;
  readonly onBlur: () => void;
}) {
  const t = useT();
  const search = searchOf(useChat());
  const text = useStore(search.store, (state) => state.text);
  return (
    <search className="flex min-w-0 flex-1 items-center gap-1 pt-2 pe-2 pb-1.5">
      <button
        type="button"
        aria-label={t("app.back")}
        onClick={leave}
        className="-ms-3 inline-flex size-11 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-wash md:hidden"
      >
        <ArrowLeft size={20} aria-hidden="true" />
      </button>
      <div className="relative min-w-0 flex-1">
        <Search
          aria-hidden="true"
          strokeWidth={1.75}
          className="pointer-events-none absolute top-1/2 inset-s-3 size-4.5 -translate-y-1/2 text-ink-faint"
        />
        <input
          ref={ref}
          data-previews
          onBlur={onBlur}
          type="search"
          value={text}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          enterKeyHint="search"
          aria-label={t("search.field")}
          placeholder={t("search.field")}
          onChange={({ target, nativeEvent }) => {
            search.setText(target.value, (nativeEvent as InputEvent).isComposing);
            onCaret(target.selectionStart ?? target.value.length);
          }}
          onCompositionEnd={({ currentTarget }) => search.setText(currentTarget.value)}
          onSelect={({ currentTarget }) =>
            onCaret(currentTarget.selectionStart ?? currentTarget.value.length)
          }
          onKeyDown={(event) => {
            if (event.key === "Escape" && !isComposing(event.nativeEvent)) {
              event.preventDefault();
              if (text === "") {
                leave();
              } else {
                onWrite("");
              }
            }
          }}
          className="h-11 w-full rounded-xl border border-edge bg-raise pe-10 ps-9.5 text-base md:h-9.5 md:text-sm text-ellipsis outline-none placeholder:text-ink-faint focus:border-ink focus:shadow-[inset_0_0_0_1px_var(--ink)] [&::-webkit-search-cancel-button]:hidden"
        />
        {text !== "" && (
          <button
            type="button"
            aria-label={t("search.clear")}
            title={t("search.clear")}
            onClick={() => onWrite("")}
            className="absolute top-1/2 inset-e-0.5 flex size-9 -translate-y-1/2 items-center justify-center rounded-lg text-ink-faint hover:text-ink"
          >
            <X size={18} aria-hidden="true" />
          </button>
        )}
      </div>
    </search>
  );
}
