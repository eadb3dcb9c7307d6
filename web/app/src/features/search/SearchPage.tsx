import { ArrowLeft, Search, X } from "lucide-react";
import { Suspense, useEffect, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { navigate, previousRoute } from "../../browser/router";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { isComposing } from "../../ui/composing";
import { Loading } from "../../ui/Loading";
import { lazyComponent } from "../../ui/lazy";
import { useListNavigation } from "../../ui/listNavigation";
import { onShortcuts } from "../../ui/shortcuts";
import { searchOf } from "./plugin";
import type { RoomSlot } from "./RoomResults";

const SearchResults = lazyComponent(() => import("./SearchResults"));

/**
 * The search page, with one field for users, rooms and messages. The field is in the main bundle,
 * so nothing typed right after the shortcut is lost. The results load lazily.
 */
export function SearchPage({ Room }: { readonly Room: RoomSlot }) {
  const t = useT();
  const search = searchOf(useChat());
  const text = useStore(search.store, (state) => state.text);
  const field = useRef<HTMLInputElement>(null);
  const choices = useListNavigation<HTMLElement>();
  const [caret, setCaret] = useState(text.length);
  const leave = () => navigate(previousRoute(), "up");

  useLayoutEffect(() => {
    if (search.returnTo === null) {
      field.current?.focus();
    }
  }, [search]);
  useEffect(() => onShortcuts({ search: () => field.current?.select() }), []);

  /** Sets the text programmatically and moves the caret to its end. */
  const write = (next: string) => {
    flushSync(() => {
      search.setText(next);
      setCaret(next.length);
    });
    field.current?.focus();
    field.current?.setSelectionRange(next.length, next.length);
  };

  return (
    <main
      ref={choices}
      id="main"
      tabIndex={-1}
      className="flex min-w-0 flex-1 flex-col outline-none [--around:var(--paper)]"
    >
      <search className="mx-auto flex w-full max-w-[46rem] shrink-0 items-center gap-1 px-1 pt-1 pe-3 md:px-5 md:pt-4">
        <h1 className="sr-only">{t("search.title")}</h1>
        <button
          type="button"
          aria-label={t("app.back")}
          onClick={leave}
          className="inline-flex size-11 shrink-0 items-center justify-center rounded-lg text-ink-soft hover:bg-wash md:hidden"
        >
          <ArrowLeft size={20} aria-hidden="true" />
        </button>
        <div className="relative min-w-0 flex-1">
          <Search
            aria-hidden="true"
            strokeWidth={1.75}
            className="pointer-events-none absolute top-1/2 inset-s-3.5 size-5 -translate-y-1/2 text-ink-faint"
          />
          <input
            ref={field}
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
              setCaret(target.selectionStart ?? target.value.length);
            }}
            onCompositionEnd={({ currentTarget }) => search.setText(currentTarget.value)}
            onSelect={({ currentTarget }) =>
              setCaret(currentTarget.selectionStart ?? currentTarget.value.length)
            }
            onKeyDown={(event) => {
              if (event.key === "Escape" && !isComposing(event.nativeEvent)) {
                event.preventDefault();
                if (text === "") {
                  leave();
                } else {
                  write("");
                }
              }
            }}
            className="h-12 w-full rounded-2xl border border-edge bg-raise pe-11 ps-11 text-base text-ellipsis outline-none placeholder:text-ink-faint focus:border-ink focus:shadow-[inset_0_0_0_1px_var(--ink)] [&::-webkit-search-cancel-button]:hidden"
          />
          {text !== "" && (
            <button
              type="button"
              aria-label={t("search.clear")}
              title={t("search.clear")}
              onClick={() => write("")}
              className="absolute top-1/2 inset-e-1.5 flex size-9 -translate-y-1/2 items-center justify-center rounded-lg text-ink-faint hover:text-ink"
            >
              <X size={18} aria-hidden="true" />
            </button>
          )}
        </div>
      </search>
      <Suspense fallback={<Loading />}>
        <SearchResults caret={caret} onWrite={write} Room={Room} />
      </Suspense>
    </main>
  );
}
