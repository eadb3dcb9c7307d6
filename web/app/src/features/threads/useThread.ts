import { Thread, type ThreadView } from "@kodama/client";
import { useCallback, useEffect, useState, useSyncExternalStore } from "react";
import { useChat, useChatState } from "../../chat/context";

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
  const { timelines, threads } = useChat();
  const online = useChatState((state) => state.connection.status === "online");
  const [markers, setMarkers] = useState<ThreadView["status"]>(() =>
    threads.list.store.getState().list === null ? "loading" : "ready",
  );
  const hasMarkers = markers === "ready";
  // Offline, it waits for the connection. Any other failure must not keep the thread from opening.
  const loadMarkers = useCallback(() => {
    const done = (status: typeof markers) => setMarkers((old) => (old === "ready" ? old : status));
    threads.list.load().then(
      () => done("ready"),
      () => done(online ? "ready" : "failed"),
    );
  }, [threads, online]);
  useEffect(() => {
    if (!hasMarkers) {
      loadMarkers();
    }
  }, [hasMarkers, loadMarkers]);

  const [thread, setThread] = useState<Thread | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the first `aroundSeq` counts
  useEffect(() => {
    if (!hasMarkers) {
      return;
    }
    const from = aroundSeq === undefined ? undefined : Math.max(aroundSeq, rootSeq);
    const opened = new Thread(timelines.cache, roomId, rootSeq, from);
    setThread(opened);
    return () => {
      setThread(null);
      opened.close();
    };
  }, [timelines, roomId, rootSeq, hasMarkers]);
  const source = thread ?? noop;
  const view = useSyncExternalStore(source.subscribe, source.get);
  return {
    thread,
    view: markers === "failed" ? FAILED : view,
    retry: () => (thread ? thread.retry() : loadMarkers()),
  };
}
