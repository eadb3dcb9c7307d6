import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import type { ServerList } from "../../chat/store/serverList";
import { LoadMore } from "../../requests/LoadMore";
import { useAction } from "../../requests/useAction";
import { ErrorNotice } from "../../ui/Notice";

/** Renders a paginated server list and reloads it on mount. */
export function ServerListView<T>({
  list,
  label,
  keyOf,
  emptySlot,
  children,
}: {
  readonly list: ServerList<T>;
  readonly label: string;
  readonly keyOf: (item: T) => string;
  readonly emptySlot: ReactNode;
  readonly children: (item: T) => ReactNode;
}) {
  const listed = useStore(list.store, (state) => state.list);
  const { run, busy, error } = useAction();
  useEffect(() => {
    void run(() => list.load());
  }, [list, run]);
  const { items = [], cursor } = listed ?? {};
  const pages = {
    loading: busy && items.length === 0,
    failure: null,
    loadMore: cursor === undefined || busy ? undefined : () => void run(() => list.load(true)),
  };
  return (
    <>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      {items.length === 0 ? (
        !busy && error === null && emptySlot
      ) : (
        <ul aria-label={label} className="-mx-2">
          {items.map((item) => (
            <li key={keyOf(item)}>{children(item)}</li>
          ))}
        </ul>
      )}
      <LoadMore pages={pages} />
    </>
  );
}
