import type { Room } from "@kodama/client";
import { Suspense } from "react";
import { navigate, type Route } from "../browser/router";
import { useChat } from "../chat/context";
import { useServerList } from "../chat/store/serverList";
import { findThread } from "../chat/store/threads";
import { useT } from "../i18n/i18n";
import { Loading } from "../ui/Loading";
import { lazyComponent } from "../ui/lazy";
import { REPLY_SLOTS, Tools } from "./messageSlots";

const RoomDetails = lazyComponent(() => import("../features/rooms/details/RoomDetails"));
const ThreadPanel = lazyComponent(() => import("../features/threads/ThreadPanel"));
const ThreadConversation = lazyComponent(() => import("../features/threads/ThreadConversation"));

function closePanel({ roomId }: Room): void {
  navigate({ page: "room", roomId }, "up");
}

/** The side panel with the room details or a thread. On phones it covers the conversation. */
export function SidePanel({
  room,
  route,
}: {
  readonly room: Room;
  readonly route: Extract<Route, { page: "room" }>;
}) {
  const t = useT();
  const isThread = route.panel === "thread";
  return (
    <aside
      data-part="panel"
      aria-label={t(isThread ? "thread.title" : "room.details")}
      className="sheet absolute inset-0 z-30 flex flex-col [--around:var(--paper)] md:static md:z-auto md:w-88 md:shrink-0 wide:w-[clamp(24rem,30vw,42rem)]"
    >
      <Suspense fallback={<Loading onClose={() => closePanel(room)} />}>
        {route.root === undefined ? (
          <RoomDetails room={room} onClose={() => closePanel(room)} />
        ) : (
          <ThreadPane
            key={route.root}
            room={room}
            rootSeq={route.root}
            seq={route.seq}
            onClose={() => closePanel(room)}
          />
        )}
      </Suspense>
    </aside>
  );
}

export function ThreadPane({
  room,
  rootSeq,
  seq,
  onClose,
}: {
  readonly room: Room;
  readonly rootSeq: number;
  readonly seq: number | undefined;
  readonly onClose: () => void;
}) {
  const { threads, reads } = useChat();
  const { roomId } = room;
  const readSeq = useServerList(threads.list, (all) => findThread(all, roomId, rootSeq)?.readSeq);
  return (
    <ThreadPanel room={room} rootSeq={rootSeq} onClose={onClose}>
      <ThreadConversation
        room={room}
        rootSeq={rootSeq}
        seq={seq}
        readSeq={readSeq}
        messageSlots={REPLY_SLOTS}
        Tools={Tools}
        onRead={(to) => reads.thread(roomId, rootSeq, to)}
      />
    </ThreadPanel>
  );
}
