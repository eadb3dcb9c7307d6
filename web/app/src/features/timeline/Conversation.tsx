import { isInRoom, ProblemError, type Room } from "@kodama/client";
import { type ComponentType, Suspense, use, useCallback, useEffect, useState } from "react";
import { CoveredContext, useHasNetwork } from "../../browser/page";
import { navigate } from "../../browser/router";
import { useChat, useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { lazyComponent } from "../../ui/lazy";
import { Empty } from "../../ui/Notice";
import { Spinner } from "../../ui/Spinner";
import { ComposerArea } from "../composer/ComposerArea";
import { GoToMessageContext } from "../messages/navigation";
import type { HiddenPart } from "../views/BotTabs";
import { Announcer } from "./Announcer";
import { ConversationHeader } from "./ConversationHeader";
import { LoadFailure } from "./LoadFailure";
import { MessageList } from "./MessageList";
import { useScrollTarget } from "./scroll/useScrollToMessage";
import {
  type HeaderSlotProps,
  type MessageSlots,
  MessageSlotsContext,
  type RoomSlotProps,
} from "./slots";
import { TypingIndicator } from "./TypingIndicator";
import { useCatchUp } from "./useCatchUp";
import { useTimeline } from "./useTimeline";

const AgentPrompts = lazyComponent(() => import("../agents/AgentPrompts"));
const DeliveryWarnings = lazyComponent(() => import("../composer/DeliveryWarnings"), {
  lazyTexts: false,
});
const BotTabs = lazyComponent(() => import("../views/BotTabs"));
const OngoingCall = lazyComponent(() => import("../calls/OngoingCall"));

/** Components and callbacks supplied by other features. */
interface Slots {
  /** Called when the user has read messages in the room. */
  readonly onSeen: (roomId: string) => void;
  readonly messageSlots: MessageSlots;
  readonly Header: ComponentType<HeaderSlotProps>;
  readonly Tools: ComponentType<RoomSlotProps>;
  /** Whether the room is in the side panel of another page, which supplies the title. */
  readonly embedded?: boolean;
}

/** Shows the room for a route: its conversation, its preview, or a not-found message. */
export function RoomPage({
  roomId,
  seq,
  ...slots
}: {
  readonly roomId: string;
  /** The message to scroll to. */
  readonly seq: number | undefined;
} & Slots) {
  const t = useT();
  const chat = useChat();
  const room = useChatState((state) => state.rooms.get(roomId));
  const isMissing = useChatState((state) => state.missingRooms.has(roomId));
  const online = useChatState((state) => state.connection.status === "online");
  const hasNetwork = useHasNetwork();
  const isUnreachable = useChatState(({ roomsStatus }) => roomsStatus === "failed") || !hasNetwork;
  const known = room !== undefined;
  // Fetch a room that is not loaded or not joined yet, and retry after a reconnect.
  // biome-ignore lint/correctness/useExhaustiveDependencies: being online again is a reason to ask
  useEffect(() => {
    if (!known && !isMissing) {
      void chat.timelines.preload(roomId);
    }
  }, [chat, roomId, known, isMissing, online]);

  if (room === undefined) {
    return (
      <main id="main" className="flex flex-1 items-center justify-center">
        {isMissing ? (
          <Empty title={t("room.gone")}>
            <Button onClick={() => navigate({ page: "home" }, "replace")}>
              {t("room.gone.back")}
            </Button>
          </Empty>
        ) : isUnreachable ? (
          // Delayed, because the offline copy may be about to supply the room.
          <div className="transition-opacity delay-500 starting:opacity-0">
            <LoadFailure onRetry={() => void chat.timelines.preload(roomId)} />
          </div>
        ) : (
          <Spinner label={t("app.loading")} />
        )}
      </main>
    );
  }
  return <Conversation key={`${roomId} ${room.role === null}`} room={room} seq={seq} {...slots} />;
}

function Conversation({
  room,
  seq,
  onSeen,
  messageSlots,
  Header,
  Tools,
  embedded,
}: { readonly room: Room; readonly seq: number | undefined } & Slots) {
  const t = useT();
  const chat = useChat();
  const { roomId } = room;
  const [scrollTarget, setScrollTarget] = useScrollTarget(seq, roomId);
  const { timeline, view, opening } = useTimeline(room, scrollTarget?.seq);
  const isPreview = room.role === null;
  const isDenied =
    isPreview && view.error instanceof ProblemError && view.error.code === "not_found";
  const hasCall = useChatState(({ calls }) => calls.has(roomId));

  useEffect(() => {
    chat.reads.held.delete(roomId);
    return isPreview ? undefined : chat.show(roomId);
  }, [chat, roomId, isPreview]);

  // A link to a reply passes through its room, which must not be read on the way.
  const [reached, setReached] = useState<number>();
  const isPassing = seq !== undefined && seq !== reached;
  const isRestored = scrollTarget?.top !== undefined;
  if (isPassing && (isRestored || view.messages.some((message) => message.seq === seq))) {
    setReached(seq);
  }
  const isCatchingUp = useCatchUp(timeline);
  const isCovered = use(CoveredContext) || isPassing || isCatchingUp;

  const onRead = useCallback(
    (seq: number) => {
      if (!chat.reads.held.has(roomId)) {
        chat.reads.room(roomId, seq);
        onSeen(roomId);
      }
    },
    [chat, roomId, onSeen],
  );
  const onLoadBefore = useCallback(() => void timeline?.loadBefore(), [timeline]);
  const onLoadAfter = useCallback(() => void timeline?.loadAfter(), [timeline]);
  const onLoadNewest = useCallback(() => void timeline?.loadNewest(), [timeline]);
  const onLoadAround = useCallback(
    async (to: number) => {
      await timeline?.loadAround(to);
      const { messages, error } = timeline?.get() ?? {};
      const found = messages?.find((message) => message.seq === to);
      if (found && !isInRoom(found)) {
        const root = found.threadSeq ?? to;
        navigate({ page: "room", roomId, panel: "thread", root, seq: to }, "replace");
        return;
      }
      setReached(seq);
      if (messages && !found && error === undefined) {
        chat.notify(t("message.gone"));
      }
    },
    [chat, roomId, seq, t, timeline],
  );
  const onRetry = useCallback(() => timeline?.retry(), [timeline]);
  // A timeline that is read at its very end would skip to the newest page after a long disconnect.
  const onView = useCallback((seq: number) => timeline?.reading(seq - 1), [timeline]);

  const go = useCallback(
    (_: string, to: number) => setScrollTarget({ seq: to }),
    [setScrollTarget],
  );

  const [hidden, setHidden] = useState<HiddenPart>();
  const Root = embedded ? "div" : "main";
  return (
    <Root
      id={embedded ? undefined : "main"}
      data-conversation
      tabIndex={-1}
      className="flex min-w-0 flex-1 flex-col outline-none"
    >
      {!embedded && <ConversationHeader room={room} />}
      <Suspense>{hasCall && <OngoingCall room={room} />}</Suspense>
      <Suspense>
        {room.peer?.bot && !embedded && (
          <BotTabs room={room} botId={room.peer.userId} seq={seq} onHide={setHidden} />
        )}
      </Suspense>
      {hidden !== "all" && (
        <>
          <Header room={room} onGo={(seq) => setScrollTarget({ seq })} />
          <GoToMessageContext value={go}>
            <MessageSlotsContext value={messageSlots}>
              <CoveredContext value={isCovered}>
                {isDenied ? (
                  <div className="flex flex-1 items-center justify-center">
                    <Empty title={t("room.noPreview")} />
                  </div>
                ) : (
                  <MessageList
                    key={opening}
                    room={room}
                    view={view}
                    scrollTarget={scrollTarget}
                    onLoadBefore={onLoadBefore}
                    onLoadAfter={onLoadAfter}
                    onLoadNewest={onLoadNewest}
                    onLoadAround={onLoadAround}
                    onLoadUnread={async () =>
                      timeline?.loadAround(Math.max(room.readSeq, view.expiredSeq ?? 0) + 1)
                    }
                    onRetry={onRetry}
                    onView={onView}
                    onRead={onRead}
                  />
                )}
              </CoveredContext>
            </MessageSlotsContext>
          </GoToMessageContext>
          <Tools
            room={room}
            messages={view.messages}
            pane={embedded ? "[data-part=panel]" : undefined}
          />
          <TypingIndicator roomId={roomId} />
          <Suspense>
            {room.peer?.bot && <AgentPrompts room={room} messages={view.messages} />}
            <DeliveryWarnings room={room} />
          </Suspense>
          {!hidden && <ComposerArea room={room} />}
        </>
      )}
      <Announcer roomId={roomId} view={view} />
    </Root>
  );
}
