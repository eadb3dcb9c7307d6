import { useLayoutEffect, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { isDesk } from "../../ui/focus";
import { FilterChips } from "./FilterChips";
import { FilterValues } from "./FilterValues";
import { filterAt } from "./filters";
import { FoundMessages } from "./MessageResults";
import { isTooLong, MAX_QUERY, partsOf, wantedOf } from "./queryParser";
import { RecentSearches } from "./RecentSearches";
import { type RoomSlot, SearchRooms } from "./RoomResults";

/** Below the field: how to narrow the search, and what it finds. */
export default function SearchResults({
  caret,
  onWrite,
  Room,
}: {
  /** Where somebody writes. */
  readonly caret: number;
  readonly onWrite: (text: string) => void;
  readonly Room: RoomSlot;
}) {
  const t = useT();
  const { search } = useChat();
  const text = useStore(search.store, (state) => state.text);
  const parts = useMemo(() => partsOf(text), [text]);
  const writing = filterAt(parts, caret);
  const scroller = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    search.toQuery = wantedOf;
    search.write(search.store.getState().text);
  }, [search]);

  // Who comes back from a message finds everything as it was.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element && search.left) {
      const { top, messageId } = search.left;
      element.scrollTop = top;
      const opened = element.querySelector<HTMLElement>(`[data-message="${messageId}"]`);
      const field = isDesk() ? document.querySelector<HTMLElement>("#main input") : null;
      (opened ?? field)?.focus({ preventScroll: true });
    }
    return () => {
      search.left = { messageId: search.left?.messageId, top: element?.scrollTop ?? 0 };
    };
  }, [search]);

  return (
    <div ref={scroller} className="quiet-scroll min-h-0 flex-1 overflow-y-auto overscroll-contain">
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
                {t("search.shortened", { max: MAX_QUERY })}
              </p>
            ) : (
              !parts.some(({ filter }) => filter) && <SearchRooms query={text.trim()} Room={Room} />
            )}
            <FoundMessages scroller={scroller} />
          </>
        )}
      </div>
    </div>
  );
}
