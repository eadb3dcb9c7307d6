import { useLayoutEffect, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { hasKeyboard } from "../../ui/focus";
import { FilterChips } from "./FilterChips";
import { FilterValues } from "./FilterValues";
import { filterAt } from "./filters";
import { MessageResults } from "./MessageResults";
import { searchOf } from "./plugin";
import { isTooLong, MAX_QUERY_LENGTH, parseQuery, toServerQuery } from "./queryParser";
import { RecentSearches } from "./RecentSearches";
import { RoomResults, type RoomSlot } from "./RoomResults";

/** The filters and results below the search field. */
export default function SearchResults({
  caret,
  onWrite,
  Room,
}: {
  /** The caret position in the field. */
  readonly caret: number;
  readonly onWrite: (text: string) => void;
  readonly Room: RoomSlot;
}) {
  const t = useT();
  const search = searchOf(useChat());
  const text = useStore(search.store, (state) => state.text);
  const parts = useMemo(() => parseQuery(text), [text]);
  const writing = filterAt(parts, caret);
  const scroller = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    search.toQuery = toServerQuery;
    search.setText(search.store.getState().text);
  }, [search]);

  // Restores the focus when the user returns from a result.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element && search.returnTo) {
      const { messageId } = search.returnTo;
      const opened = element.querySelector<HTMLElement>(`[data-message="${messageId}"]`);
      const field = hasKeyboard() ? document.querySelector<HTMLElement>("#main input") : null;
      (opened ?? field)?.focus({ preventScroll: true });
    }
    return () => {
      search.returnTo ??= {};
    };
  }, [search]);

  return (
    <div
      ref={scroller}
      data-scroller
      className="quiet-scroll min-h-0 flex-1 overflow-y-auto overscroll-contain"
    >
      <div className="mx-auto w-full max-w-[46rem] px-3 pb-10 md:px-5">
        <FilterChips text={text} parts={parts} onWrite={onWrite} />
        {writing && (
          <FilterValues key={writing.from} text={text} part={writing} onWrite={onWrite} />
        )}
        {text.trim() === "" ? (
          <RecentSearches onChoose={onWrite} />
        ) : (
          <>
            {isTooLong(text) ? (
              <p role="status" className="py-1 text-sm text-ink-soft">
                {t("search.shortened", { max: MAX_QUERY_LENGTH })}
              </p>
            ) : (
              !parts.some(({ filter }) => filter) && <RoomResults query={text.trim()} Room={Room} />
            )}
            <MessageResults scroller={scroller} />
          </>
        )}
      </div>
    </div>
  );
}
