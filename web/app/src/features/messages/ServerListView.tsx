import type { ServerList } from "@kodama/chat";
import { ErrorNotice } from "@kodama/ui";
import { LoadMore, useAction, useLoad } from "@kodama/ui/requests";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { RestoredList } from "./RestoredList";

/** Renders a paginated server list. Reloads it on mount. */
export function ServerListView<T>({
  list,
  name,
  label,
  keyOf,
  emptySlot,
  children,
}: {
  readonly list: ServerList<T>;
  /** Identifies the list in the history entry. */
  readonly name?: string;
  readonly label: string;
  readonly keyOf: (item: T) => string;
  readonly emptySlot: ReactNode;
  readonly children: (item: T) => ReactNode;
}) {
  const listed = useStore(list.store, (state) => state.list);
  const loaded = useLoad(() => list.load(), [list], { refresh: false });
  const more = useAction();
  const busy = loaded.loading || more.busy;
  const { items = [], cursor } = listed ?? {};
  const pages = {
    loading: busy && items.length === 0,
    // A list that has items, for example from the offline copy, is reloaded later without a notice.
    failure: listed ? null : loaded.failure,
    reload: loaded.reload,
    loadMore: cursor === undefined || busy ? undefined : () => void more.run(() => list.load(true)),
  };
  return (
    <>
      {more.error !== null && <ErrorNotice>{more.error}</ErrorNotice>}
      {items.length === 0 ? (
        !busy && listed && emptySlot
      ) : (
        <RestoredList name={name} label={label} items={items} keyOf={keyOf}>
          {children}
        </RestoredList>
      )}
      <LoadMore pages={pages} />
    </>
  );
}
