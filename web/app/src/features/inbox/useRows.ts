import { useChat, useChatState, useServerList } from "@kodama/chat";
import { useMemo, useState } from "react";
import { useStore } from "zustand";
import { type Entry, type Group, isUnread } from "./entries";
import { entryAt, heldOf, type Place, placeOf } from "./held";
import { arrange } from "./order";
import type { Filter } from "./useEntries";

export interface Rows {
  readonly entries: readonly Entry[];
  /** The number of new rows that wait until the pointer has left the list. */
  readonly waiting: number;
  /** Reports the group under the pointer. */
  point(group: Group | undefined): void;
  /** Keeps a row until it is removed. */
  hold(entry: Entry): void;
  /** Removes rows that are about to be marked as read. Returns a function that puts them back. */
  remove(entries: readonly Entry[]): () => void;
}

const signatureOf = (places: readonly Place[]) =>
  places.map(({ key, group }) => key + group).join();

/** Decides which rows the list shows and where, so that none moves or disappears while it is in use. */
export function useRows(filter: Filter, listed: readonly Entry[]): Rows {
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  const threads = useServerList(chat.threads.list, (items) => items);
  const heldStore = heldOf(chat);
  const held = useStore(heldStore).places;
  const [pointed, point] = useState<Group>();
  const [state, setState] = useState({ filter, shown: [] as readonly Place[] });
  const { shown } = state;

  const { entries, waiting } = useMemo(() => {
    const isSameList = state.filter === filter;
    const before = isSameList ? state.shown : [];
    if (filter !== "all") {
      // The newest row of these lists comes first, so it has to wait for the pointer.
      const entries = pointed && isSameList ? arrange(listed, before, "channels") : listed;
      return { entries, waiting: listed.length - entries.length };
    }
    const kept = [...(pointed ? before : []), ...held].flatMap((place) =>
      entryAt(place, rooms, threads),
    );
    const all = new Map([...listed, ...kept].map((entry) => [entry.key, entry]));
    const entries = arrange([...all.values()], before, pointed);
    const count = (list: readonly Entry[]) => list.filter(isUnread).length;
    return { entries, waiting: count([...all.values()]) - count(entries) };
  }, [filter, listed, state, held, pointed, rooms, threads]);
  if (state.filter !== filter || signatureOf(entries) !== signatureOf(shown)) {
    setState({ filter, shown: entries.map(placeOf) });
  }

  const setHeld = (change: (places: readonly Place[]) => readonly Place[]) =>
    heldStore.setState(({ places }) => ({ places: change(places) }));
  const setShown = (change: (places: readonly Place[]) => readonly Place[]) =>
    setState((now) => (now.filter === "all" ? { ...now, shown: change(now.shown) } : now));
  const without = (removed: readonly Pick<Place, "key">[]) => {
    const keys = new Set(removed.map(({ key }) => key));
    return (places: readonly Place[]) => places.filter(({ key }) => !keys.has(key));
  };
  return {
    entries,
    waiting,
    point,
    hold: (entry) => setHeld((places) => [...without([entry])(places), placeOf(entry)]),
    remove(removed) {
      const released = without(without(removed)(held))(held);
      setHeld(without(removed));
      setShown(without(removed));
      return () => {
        point(undefined);
        setHeld((places) => [...without(released)(places), ...released]);
        setShown((places) => [...shown, ...without(shown)(places)]);
      };
    },
  };
}
