import type { Room } from "@kodama/client";
import { Button, Empty, Spinner } from "@kodama/ui";
import { useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { type ComponentType, useEffect, useMemo } from "react";
import AgentPrompts from "../agents/AgentPrompts";
import { ComposerArea } from "../composer/ComposerArea";
import DeliveryWarnings from "../composer/DeliveryWarnings";
import BotStatus from "../integrations/bots/BotStatus";
import { useHasBot } from "../integrations/bots/useHasBot";
import { Announcer } from "../timeline/Announcer";
import { type MessageSlots, MessageSlotsContext, type RoomSlotProps } from "../timeline/slots";
import { ThreadReplies } from "./ThreadReplies";
import { useThread } from "./useThread";

/** A thread: its first message, its replies and the composer. */
export default function ThreadConversation({
  room,
  rootSeq,
  seq,
  readSeq,
  messageSlots,
  Tools,
  onRead,
}: {
  readonly room: Room;
  readonly rootSeq: number;
  /** The reply to go to. */
  readonly seq: number | undefined;
  /** The thread's read marker; undefined if there is none, or it is not loaded yet. */
  readonly readSeq: number | undefined;
  readonly messageSlots: MessageSlots;
  readonly Tools: ComponentType<RoomSlotProps>;
  /** Called with the newest reply on screen while the window has the focus. */
  readonly onRead: (seq: number) => void;
}) {
  const t = useT();
  const { navigate } = useNavigation();
  const { roomId } = room;
  const hasBot = useHasBot(roomId);
  const { thread, view, retry } = useThread(roomId, rootSeq, seq ?? readSeq);
  const messages = useMemo(
    () => (view.root ? [view.root, ...view.messages] : view.messages),
    [view],
  );
  // An address that names a reply as the first message leads to that reply.
  const actualRoot = view.root?.threadSeq;
  useEffect(() => {
    if (actualRoot !== undefined) {
      navigate(
        { page: "room", roomId, panel: "thread", root: actualRoot, seq: rootSeq },
        "replace",
      );
    }
  }, [navigate, roomId, rootSeq, actualRoot]);
  if (view.status === "failed") {
    return (
      <div className="flex flex-1 items-center justify-center">
        <Empty title={t("history.failed")}>
          <Button onClick={retry}>{t("app.retry")}</Button>
        </Empty>
      </div>
    );
  }
  return (
    <>
      <MessageSlotsContext.Provider value={messageSlots}>
        {thread && view.status === "ready" ? (
          <ThreadReplies
            room={room}
            thread={thread}
            view={view}
            messages={messages}
            seq={seq}
            readSeq={readSeq}
            onRead={onRead}
          />
        ) : (
          <div className="flex flex-1 items-center justify-center">
            <Spinner label={t("history.loading")} />
          </div>
        )}
      </MessageSlotsContext.Provider>
      <Tools room={room} messages={messages} rootSeq={rootSeq} />
      {hasBot && (
        <div aria-live="polite" className="h-6 shrink-0 px-5 text-xs text-ink-soft">
          <BotStatus roomId={roomId} rootSeq={rootSeq} />
        </div>
      )}
      {hasBot && room.role !== null && (
        <AgentPrompts key={rootSeq} room={room} rootSeq={rootSeq} messages={view.messages} />
      )}
      <DeliveryWarnings room={room} rootSeq={rootSeq} />
      <ComposerArea room={room} rootSeq={rootSeq} />
      <Announcer roomId={roomId} rootSeq={rootSeq} view={view} />
    </>
  );
}
