import { NetworkError } from "@kodama/client";
import { useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { useChat, useChatState } from "../../chat/context";
import type { ServerList } from "../../chat/store/serverList";
import { type LoadState, useLoad } from "../../requests/useLoad";
import { useSidebarLayout } from "../rooms/sidebarLayout";
import { type Card, mentionCards, threadCards, unreadCards } from "./cards";
import { useUnreadActivity } from "./useUnreadActivity";

export type CardFilter = "all" | "mentions" | "threads";

/** Cards keep their first order, so the offline copy is shown only if the server takes longer than this. */
const FRESH_LIST_WAIT_MS = 1_000;
/** The counts and the list arrive separately, and differ for a moment. */
const COUNTS_SETTLE_MS = 300;

interface Cards {
  /** Undefined until they are known. */
  readonly cards: readonly Card[] | undefined;
  readonly status: LoadState;
  readonly loadMore: (() => Promise<unknown>) | undefined;
}

/** Derives the cards of a filter from the rooms, threads and mentions that the page keeps up to date. */
export function useCards(filter: CardFilter): Cards {
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  const roomsStatus = useChatState((state) => state.roomsStatus);
  const roomsCursor = useChatState((state) => state.roomsCursor);
  const blocked = useChatState((state) => state.blocked);
  const threads = useStore(chat.threads.list.store).list;
  const mentions = useStore(chat.mentions.list.store).list;
  const { favorites } = useSidebarLayout();
  const older = useOlderThreads(filter !== "mentions");
  const [hasWaited, setWaited] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setWaited, FRESH_LIST_WAIT_MS, true);
    return () => clearTimeout(timer);
  }, []);

  const list: Pick<ServerList<unknown>, "load"> = (
    filter === "mentions" ? chat.mentions : chat.threads
  ).list;
  const listed = filter === "mentions" ? mentions : threads;
  // The page load requests the list. This repeats a request that has failed, to show the reason.
  const retry = useLoad(() => list.load(), [list], {
    enabled: !listed && hasWaited,
    refresh: false,
  });
  const isKnown =
    listed &&
    (roomsStatus === "ready" || (rooms.size > 0 && (hasWaited || roomsStatus === "failed")));

  const cards = useMemo(() => {
    const followed = threads?.items ?? [];
    switch (filter) {
      case "all":
        return unreadCards(rooms, followed, favorites, blocked);
      case "mentions":
        return mentionCards(rooms, mentions?.items ?? []);
      case "threads":
        return threadCards(rooms, followed);
    }
  }, [filter, rooms, threads, mentions, favorites, blocked]);

  const roomsFailure =
    !isKnown && roomsStatus === "failed" ? new NetworkError("the room list failed to load") : null;
  return {
    cards: isKnown ? cards : undefined,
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
  const lacksSome = useUnreadActivity().threads > items.filter(({ unread }) => unread > 0).length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new cursor needs a request
  return useLoad(() => list.loadNext(), [list, cursor], {
    enabled: isWanted && lacksSome && cursor !== undefined,
    delayMs: COUNTS_SETTLE_MS,
    refresh: false,
  });
}
