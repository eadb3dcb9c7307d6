import type { Room } from "@kodama/client";
import { lazyComponent } from "@kodama/ui";
import type { ReactNode } from "react";
import { useChat } from "../chat/context";
import { useServerList } from "../chat/store/serverList";
import { findThread } from "../chat/store/threads";
import { REPLY_SLOTS, Tools } from "./messageSlots";

const ThreadPanel = lazyComponent(() => import("../features/threads/ThreadPanel"));
const ThreadConversation = lazyComponent(() => import("../features/threads/ThreadConversation"));

/** A thread with its header and composer. Its parent must have `data-part="panel"`. */
export function ThreadPane({
  room,
  rootSeq,
  seq,
  actionsSlot,
  onClose,
}: {
  readonly room: Room;
  readonly rootSeq: number;
  readonly seq: number | undefined;
  /** More buttons for the header. */
  readonly actionsSlot?: ReactNode;
  readonly onClose: () => void;
}) {
  const { threads, reads } = useChat();
  const { roomId } = room;
  const readSeq = useServerList(threads.list, (all) => findThread(all, roomId, rootSeq)?.readSeq);
  return (
    <ThreadPanel room={room} rootSeq={rootSeq} actionsSlot={actionsSlot} onClose={onClose}>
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
