import { useChat } from "@kodama/chat";
import { Loading, lazyComponent, useListNavigation } from "@kodama/ui";
import type { RoomRoute } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { type ComponentType, Suspense, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { type DetailProps, ListDetail } from "../listdetail/ListDetail";
import { NoSelection } from "../listdetail/NoSelection";
import { useSelection } from "../listdetail/selection";
import { searchOf } from "./plugin";
import type { RoomSlot } from "./RoomResults";
import type { Hit } from "./results";
import { SearchField } from "./SearchField";
import { useResults } from "./useResults";
import { useViewInUrl } from "./useViewInUrl";

const SearchResults = lazyComponent(() => import("./SearchResults"));

/**
 * The search results, beside the conversation of the selected one. The field is in the main bundle,
 * so nothing typed right after the shortcut is lost. The results load lazily.
 */
export function SearchPage({
  context,
  Detail,
  Room,
}: {
  readonly context: RoomRoute | undefined;
  readonly Detail: ComponentType<DetailProps>;
  readonly Room: RoomSlot;
}) {
  const t = useT();
  const search = searchOf(useChat());
  const field = useRef<HTMLInputElement>(null);
  const column = useListNavigation<HTMLDivElement>();
  const [caret, setCaret] = useState(-1);
  const saveUrl = useViewInUrl(search, () => field.current?.focus());
  const results = useResults(search);
  // The selection scrolls to its row, which exists only once the results have loaded.
  const [hasRows, setHasRows] = useState(false);
  const selection = useSelection(hasRows ? results.hits : [], context, { isExact: true });

  /** Sets the text programmatically and moves the caret to its end. */
  const write = (next: string) => {
    flushSync(() => {
      search.setText(next);
      setCaret(next.length);
    });
    field.current?.focus();
    field.current?.setSelectionRange(next.length, next.length);
  };
  // A tap does not always blur the field.
  const select = (hit: Hit) => {
    saveUrl();
    search.recent.add(search.store.getState().text);
    selection.select(hit);
  };

  return (
    <ListDetail
      name="search"
      title={t("search.title")}
      selection={selection}
      Detail={Detail}
      hints={[{ names: ["reply"], label: t("inbox.reply") }]}
      columnRef={column}
      titleSlot={<SearchField ref={field} onCaret={setCaret} onWrite={write} onBlur={saveUrl} />}
      placeholderSlot={results.hits.length > 0 && <NoSelection />}
    >
      <Suspense fallback={<Loading />}>
        <SearchResults
          caret={caret}
          results={results}
          selection={{ ...selection, select }}
          onWrite={write}
          onMount={setHasRows}
          Room={Room}
        />
      </Suspense>
    </ListDetail>
  );
}
