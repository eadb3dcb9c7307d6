import { isInRoom, ProblemError, type Room } from "@kodama/client";
import { Button, Empty, lazyComponent, Spinner } from "@kodama/ui";
import { CoveredContext, HiddenContext, useHasNetwork, useNavigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import {
  type ComponentType,
  Suspense,
  useCallback,
  useContext,
  useEffect,
  useRef,
  useState,
} from "react";
import { useChat, useChatState } from "../../chat/context";
import { ComposerArea } from "../composer/ComposerArea";
import { GoToMessageContext } from "../messages/navigation";
import type { HiddenPart } from "../views/BotTabs";
import { Announcer } from "./Announcer";
import { LoadFailure } from "./LoadFailure";
import { MessageList } from "./MessageList";
import { type ScrollTarget, useScrollTarget } from "./scroll/useScrollToMessage";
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

/** Components and callbacks supplied by other features. */
interface Slots {
  /** Called when the user has read messages in the room. */
  readonly onSeen?: (roomId: string) => void;
  readonly messageSlots: MessageSlots;
  /** The top of the conversation. */
  readonly Title?: ComponentType<{ readonly room: Room }>;
  readonly Header?: ComponentType<HeaderSlotProps>;
  readonly Tools: ComponentType<RoomSlotProps>;
  /** The element's ID, if the room is not the page's main region. The caller then renders the dialogs. */
  readonly paneId?: string;
}

interface Position {
  /** The message to scroll to. */
  readonly seq?: number | undefined;
  /** The first message of the thread that is open beside the room. It is scrolled into view. */
  readonly threadSeq?: number | undefined;
}

/** Shows the room for a route: its conversation, its preview, or a not-found message. */
export function RoomPage({ roomId, ...rest }: { readonly roomId: string } & Position & Slots) {
  const t = useT();
  const { navigate } = useNavigation();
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
    const Root = rest.paneId ? "div" : "main";
    return (
      <Root
        id={rest.paneId ?? "main"}
        tabIndex={isMissing ? -1 : undefined}
        className="flex flex-1 items-center justify-center outline-none"
      >
        {isMissing ? (
          <Empty title={t("room.gone")}>
            {!rest.paneId && (
              <Button onClick={() => navigate({ page: "home" }, "replace")}>
                {t("room.gone.back")}
              </Button>
            )}
          </Empty>
        ) : isUnreachable ? (
          // Delayed, because the offline copy may be about to supply the room.
          <div className="transition-opacity delay-500 starting:opacity-0">
            <LoadFailure onRetry={() => void chat.timelines.preload(roomId)} />
          </div>
        ) : (
          <Spinner label={t("app.loading")} />
        )}
      </Root>
    );
  }
  return <Conversation key={`${roomId} ${room.role === null}`} room={room} {...rest} />;
}

/** While it is hidden, a conversation consists only of its message list, and reports nothing. */
function Conversation({
  room,
  seq,
  threadSeq,
  onSeen,
  messageSlots,
  Title,
  Header,
  Tools,
  paneId,
}: { readonly room: Room } & Position & Slots) {
  const t = useT();
  const chat = useChat();
  const { roomId } = room;
  const { navigate } = useNavigation();
  const isShown = !useContext(HiddenContext);
  const [scrollTarget, setScrollTarget] = useScrollTarget({ roomId }, seq, threadSeq);
  const { timeline, view, opening } = useTimeline(room, scrollTarget?.seq);
  const isPreview = room.role === null;
  const isDenied =
    isPreview && view.error instanceof ProblemError && view.error.code === "not_found";

  useEffect(() => {
    if (!isShown) {
      return;
    }
    chat.reads.held.delete(roomId);
    return isPreview ? undefined : chat.show(roomId);
  }, [chat, roomId, isPreview, isShown]);

  // A link to a reply passes through its room, which must not be read on the way.
  const [reached, setReached] = useState<number>();
  const isPassing = seq !== undefined && seq !== reached;
  const isRestored = scrollTarget?.top !== undefined;
  if (isPassing && (isRestored || view.messages.some((message) => message.seq === seq))) {
    setReached(seq);
  }
  const isCatchingUp = useCatchUp(timeline);
  const isCovered = useContext(CoveredContext) || !isShown || isPassing || isCatchingUp;

  const onRead = useCallback(
    (seq: number) => {
      if (!chat.reads.held.has(roomId)) {
        chat.reads.room(roomId, seq);
        onSeen?.(roomId);
      }
    },
    [chat, roomId, onSeen],
  );
  const onLoadBefore = useCallback(() => void timeline?.loadBefore(), [timeline]);
  const onLoadAfter = useCallback(() => void timeline?.loadAfter(), [timeline]);
  const onLoadNewest = useCallback(() => void timeline?.loadNewest(), [timeline]);
  const isShownNow = useRef(isShown);
  isShownNow.current = isShown;
  const onLoadAround = useCallback(
    async (target: ScrollTarget) => {
      const to = target.seq;
      await timeline?.loadAround(to);
      if (target.isContext || target.top !== undefined || !isShownNow.current) {
        return;
      }
      const { messages, error } = timeline?.get() ?? {};
      const found = messages?.find((message) => message.seq === to);
      if (found && !isInRoom(found) && !chat.inlinesReplies) {
        const root = found.threadSeq ?? to;
        navigate({ page: "room", roomId, panel: "thread", root, seq: to }, "replace");
        return;
      }
      setReached(seq);
      if (messages && !found && error === undefined) {
        chat.notify(t("message.gone"));
      }
    },
    [chat, navigate, roomId, seq, t, timeline],
  );
  const onRetry = useCallback(() => timeline?.retry(), [timeline]);
  // A timeline that is read at its very end would skip to the newest page after a long disconnect.
  const onView = useCallback((seq: number) => timeline?.reading(seq - 1), [timeline]);

  const go = useCallback(
    (_: string, to: number) => setScrollTarget({ seq: to }),
    [setScrollTarget],
  );

  const [hidden, setHidden] = useState<HiddenPart>();
  const Root = paneId ? "div" : "main";
  return (
    <Root
      id={isShown ? (paneId ?? "main") : undefined}
      data-conversation={isShown || undefined}
      tabIndex={-1}
      className="flex min-w-0 flex-1 flex-col outline-none"
    >
      {isShown && Title && <Title room={room} />}
      <Suspense>
        {isShown && room.peer?.bot && (
          <BotTabs room={room} botId={room.peer.userId} seq={seq} onHide={setHidden} />
        )}
      </Suspense>
      {hidden !== "all" && (
        <>
          {isShown && Header && <Header room={room} onGo={(seq) => setScrollTarget({ seq })} />}
          <GoToMessageContext.Provider value={go}>
            <MessageSlotsContext.Provider value={messageSlots}>
              <CoveredContext.Provider value={isCovered}>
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
              </CoveredContext.Provider>
            </MessageSlotsContext.Provider>
          </GoToMessageContext.Provider>
        </>
      )}
      {isShown && hidden !== "all" && (
        <>
          <Tools room={room} messages={view.messages} pane={paneId && `[id="${paneId}"]`} />
          <TypingIndicator roomId={roomId} />
          <Suspense>
            {room.peer?.bot && <AgentPrompts room={room} messages={view.messages} />}
            <DeliveryWarnings room={room} />
          </Suspense>
          {!hidden && <ComposerArea room={room} />}
        </>
      )}
      {isShown && <Announcer roomId={roomId} view={view} />}
    </Root>
  );
}
