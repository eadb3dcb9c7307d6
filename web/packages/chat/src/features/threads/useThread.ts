import { Thread, type ThreadView } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";
import { useEffect, useState, useSyncExternalStore } from "react";
import { useStore } from "zustand";
import { useChat, useChatState } from "../../chat/context";
import { usePreviewPosition } from "../../chat/usePreviewPosition";
import { openThread } from "./preload";

const LOADING: ThreadView = {
  status: "loading",
  messages: [],
  pending: [],
  hasBefore: false,
  loadingBefore: false,
  hasAfter: false,
  loadingAfter: false,
};
const FAILED: ThreadView = { ...LOADING, status: "failed" };
const noop = { subscribe: () => () => undefined, get: () => LOADING };

/**
 * Keeps a thread open while the component is mounted. It opens once the read markers are loaded:
 * opening at the end before that would mark the unread replies as read.
 */
export function useThread(
  roomId: string,
  rootSeq: number,
  /** Where to open it; later values are ignored. */
  aroundSeq: number | undefined,
): { readonly thread: Thread | null; readonly view: ThreadView; readonly retry: () => void } {
  const chat = useChat();
  const { timelines, threads } = chat;
  const online = useChatState((state) => state.connection.status === "online");
  const isListed = useStore(threads.list.store, ({ list }) => list !== null);
  const [hasMarkers, setHasMarkers] = useState(isListed);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a failure while offline does not count once online
  const markers = useLoad(() => threads.list.loadIfMissing(), [threads, online], {
    enabled: !hasMarkers,
  });
  const hasFailed = !hasMarkers && !markers.loading && markers.failure !== null;
  // Offline, it waits for the connection. Any other failure must not keep the thread from opening.
  if (!hasMarkers && (isListed || (hasFailed && online))) {
    setHasMarkers(true);
  }

  const isPreview = useChatState(({ rooms }) => rooms.get(roomId)?.role === null);
  const [thread, setThread] = useState<Thread | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the first `aroundSeq` counts
  useEffect(() => {
    if (!hasMarkers) {
      return;
    }
    const from = aroundSeq === undefined ? undefined : Math.max(aroundSeq, rootSeq);
    const opened = isPreview
      ? new Thread(timelines.previews, roomId, rootSeq, from)
      : openThread(chat, roomId, rootSeq, from);
    setThread(opened);
    return () => {
      setThread(null);
      opened.close();
    };
  }, [timelines, roomId, rootSeq, isPreview, hasMarkers]);
  usePreviewPosition(thread);
  const source = thread ?? noop;
  const view = useSyncExternalStore(source.subscribe, source.get);
  return {
    thread,
    view: hasFailed ? FAILED : view,
    retry: () => (thread ? thread.retry() : void markers.reload()),
  };
}
