import { findThread, useChat, useChatState } from "@kodama/chat";
import { ThreadPane } from "@kodama/chat/conversation";
import { MessageDialogs } from "@kodama/chat/messages";
import { Loading, withTexts } from "@kodama/ui";
import { pathOf } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Suspense, useEffect } from "react";
import type { DetailProps } from "../features/listdetail/ListDetail";
import { useNextRoom } from "./nextRoom";

const loadThreads = withTexts(() =>
  Promise.all([
    import("@kodama/chat/threads/preload"),
    import("@kodama/chat/threads/ThreadPanel"),
    import("@kodama/chat/threads/ThreadConversation"),
  ]),
);

/** Shows the thread beside a list, and loads the conversations of the next rows. `MainPane` shows rooms. */
export function ListConversation({ context, upcoming, onClose }: DetailProps) {
  const t = useT();
  const chat = useChat();
  const room = useChatState(({ rooms }) => rooms.get(context?.roomId ?? ""));
  const rootSeq = context?.root;
  const threadRoomId = rootSeq && room?.role ? room.roomId : undefined;
  // Elsewhere, the room beside a thread keeps the members current.
  useEffect(() => (threadRoomId ? chat.show(threadRoomId) : undefined), [chat, threadRoomId]);
  usePreloading(upcoming);
  return (
    <>
      {rootSeq && (
        <aside
          key={`${room?.roomId}/${rootSeq}`}
          data-part="panel"
          aria-label={t("thread.title")}
          className="flex min-w-0 flex-1 flex-col [--around:var(--paper)]"
        >
          <Suspense fallback={<Loading onClose={onClose} />}>
            {room ? (
              <ThreadPane room={room} rootSeq={rootSeq} seq={context.seq} onClose={onClose} />
            ) : (
              <Loading onClose={onClose} />
            )}
          </Suspense>
        </aside>
      )}
      {/* A room has its own. */}
      {(!context || rootSeq) && <MessageDialogs />}
    </>
  );
}

/** Mounts the next room or opens the next thread in advance, and fetches the messages of the others. */
function usePreloading(upcoming: DetailProps["upcoming"]): void {
  const chat = useChat();
  const { timelines, threads } = chat;
  const isOnline = useChatState(({ connection }) => connection.status === "online");
  // biome-ignore lint/correctness/useExhaustiveDependencies: the paths identify the routes
  useEffect(() => {
    const [next, ...others] = upcoming;
    if (!next || !isOnline) {
      return;
    }
    for (const { roomId } of others.filter(({ roomId }) => !timelines.cache.has(roomId))) {
      timelines.cache.prefetch(roomId).catch(() => undefined); // Opening the room tries again.
    }
    if (next.root) {
      const { roomId, root } = next;
      const from = next.seq ?? findThread(threads.list.items, roomId, root)?.readSeq;
      loadThreads().then(
        ([{ preloadThread }]) => preloadThread(chat, roomId, root, from && Math.max(from, root)),
        () => undefined, // Opening the thread tries again.
      );
      return;
    }
    useNextRoom.setState({ next });
    return () => useNextRoom.setState({ next: undefined });
  }, [timelines, threads, isOnline, upcoming.map(pathOf).join()]);
}
