import { type ServerList, useChat, useChatState } from "@kodama/chat";
import { useOpenRequests } from "@kodama/chat/tasks";
import { NetworkError } from "@kodama/client";
import { type LoadState, useLoad } from "@kodama/ui/requests";
import { useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { useSidebarLayout } from "../rooms/sidebarLayout";
import {
  type Entry,
  mentionEntries,
  requestEntries,
  threadEntries,
  unreadEntries,
} from "./entries";

export type Filter = "all" | "mentions" | "threads" | "drafts";

/** Rows keep their first order, so the offline copy is shown only if the server takes longer than this. */
const FRESH_LIST_WAIT_MS = 1_000;
/** The counts and the list arrive separately, and differ for a moment. */
const COUNTS_SETTLE_MS = 300;

interface Entries {
  /** Undefined until they are known. */
  readonly entries: readonly Entry[] | undefined;
  readonly status: LoadState;
  readonly loadMore: (() => Promise<unknown>) | undefined;
}

/** Derives the entries of a filter from the rooms, threads and mentions that the page keeps up to date. */
export function useEntries(filter: Filter): Entries {
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  const roomsStatus = useChatState((state) => state.roomsStatus);
  const roomsCursor = useChatState((state) => state.roomsCursor);
  const threads = useStore(chat.threads.list.store).list;
  const mentions = useStore(chat.mentions.list.store).list;
  const { owed } = useOpenRequests();
  const { favorites } = useSidebarLayout();
  const older = useOlderThreads(filter === "all" || filter === "threads");
  const [hasWaited, setWaited] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setWaited, FRESH_LIST_WAIT_MS, true);
    return () => clearTimeout(timer);
  }, []);

  const list: Pick<ServerList<unknown>, "load" | "loadIfMissing"> = (
    filter === "mentions" ? chat.mentions : chat.threads
  ).list;
  const listed = filter === "mentions" ? mentions : threads;
  // The page load requests the list. This repeats a request that has failed, to show the reason.
  const retry = useLoad(() => list.loadIfMissing(), [list], {
    enabled: !listed && hasWaited,
    refresh: false,
  });
  const isKnown =
    listed &&
    (roomsStatus === "ready" || (rooms.size > 0 && (hasWaited || roomsStatus === "failed")));

  const entries = useMemo(() => {
    const followed = threads?.items ?? [];
    switch (filter) {
      case "all":
        return [...requestEntries(rooms, owed), ...unreadEntries(rooms, followed, favorites)];
      case "mentions":
        return mentionEntries(rooms, mentions?.items ?? []);
      case "threads":
        return threadEntries(rooms, followed);
      case "drafts":
        return [];
    }
  }, [filter, rooms, threads, mentions, owed, favorites]);

  const roomsFailure =
    !isKnown && roomsStatus === "failed" ? new NetworkError("the room list failed to load") : null;
  return {
    entries: isKnown ? entries : undefined,
    status: {
      loading: !isKnown || older.loading,
      failure: retry.failure ?? older.failure ?? roomsFailure,
      reload: () =>
        Promise.all([retry.reload(), older.reload(), roomsFailure && chat.rooms.load()]),
    },
    loadMore:
      filter === "all"
        ? roomsCursor
          ? () => chat.rooms.loadMore()
          : undefined
        : listed?.cursor
          ? () => list.load(true)
          : undefined,
  };
}

/** Loads further pages of the followed threads while the rooms count unread ones that the list lacks. */
function useOlderThreads(isWanted: boolean): LoadState {
  const { list } = useChat().threads;
  const { items = [], cursor } = useStore(list.store).list ?? {};
  const total = useChatState(({ rooms }) =>
    [...rooms.values()].reduce((sum, room) => sum + (room.unreadThreads ?? 0), 0),
  );
  const lacksSome = total > items.filter(({ unread }) => unread > 0).length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new cursor needs a request
  return useLoad(() => list.loadNext(), [list, cursor], {
    enabled: isWanted && lacksSome && cursor !== undefined,
    delayMs: COUNTS_SETTLE_MS,
    refresh: false,
  });
}
