import { useChat } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { useLayoutEffect, useMemo, useRef } from "react";
import { useStore } from "zustand";
import type { Selection } from "../listdetail/selection";
import { FilterChips } from "./FilterChips";
import { FilterValues } from "./FilterValues";
import { filterAt, queryOf } from "./filters";
import { MessageResults } from "./MessageResults";
import { searchOf } from "./plugin";
import { isTooLong, MAX_QUERY_LENGTH, parseQuery } from "./queryParser";
import { RecentSearches } from "./RecentSearches";
import { RoomResults, type RoomSlot } from "./RoomResults";
import type { Hit } from "./results";
import type { Results } from "./useResults";
import { ViewControls } from "./ViewControls";

/** The tabs, filters and results below the search field. */
export default function SearchResults({
  caret,
  results,
  selection,
  onWrite,
  onMount,
  Room,
}: {
  /** The caret position in the field. */
  readonly caret: number;
  readonly results: Results;
  readonly selection: Selection<Hit>;
  readonly onWrite: (text: string) => void;
  readonly onMount: (isMounted: true) => void;
  readonly Room: RoomSlot;
}) {
  const t = useT();
  const search = searchOf(useChat());
  const { text, tab } = useStore(search.store);
  const parts = useMemo(() => parseQuery(text), [text]);
  const writing = filterAt(parts, caret);
  const content = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    search.toQuery = queryOf;
    search.setView({});
    return search.store.subscribe((state, before) => {
      if (state.text !== before.text) {
        content.current?.closest("[data-scroller]")?.scrollTo({ top: 0 });
      }
    });
  }, [search]);
  useLayoutEffect(() => onMount(true), [onMount]);

  const isName = tab === "messages" && !isTooLong(text) && !parts.some(({ filter }) => filter);
  return (
    <div ref={content} className="px-4 pb-6">
      <ViewControls />
      <FilterChips text={text} parts={parts} onWrite={onWrite} />
      {writing && <FilterValues key={writing.from} text={text} part={writing} onWrite={onWrite} />}
      {text.trim() === "" && tab === "messages" ? (
        <RecentSearches onChoose={onWrite} />
      ) : (
        <>
          {isTooLong(text) && (
            <p role="status" className="py-1 text-sm text-ink-soft">
              {t("search.shortened", { max: MAX_QUERY_LENGTH })}
            </p>
          )}
          {isName && <RoomResults query={text.trim()} Room={Room} />}
          <MessageResults results={results} selection={selection} isTarget={!writing} />
        </>
      )}
    </div>
  );
}
