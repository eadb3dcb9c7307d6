import { useChat, useChatState, useRoomName } from "@kodama/chat";
import {
  INLINE_SLOTS,
  MESSAGE_SLOTS,
  NotePane,
  ThreadPane,
  Tools,
} from "@kodama/chat/conversation";
import { RoomPage } from "@kodama/chat/timeline";
import type { Room } from "@kodama/client";
import { IconButton, Loading, lazyComponent } from "@kodama/ui";
import { CoveredContext, NavigationContext, type RoomRoute } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { ArrowLeft } from "lucide-react";
import {
  Suspense,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
  useSyncExternalStore,
} from "react";
import { markRepliesRead } from "./replies";
import { roomNavigation } from "./roomNavigation";

const UnreadReplies = lazyComponent(() => import("./UnreadReplies"), { lazyTexts: false });

export interface RoomViewProps {
  readonly roomId: string;
  readonly onOpenRoom?: ((roomId: string) => void) | undefined;
  readonly onBack?: (() => void) | undefined;
}

/** React 18 drops `inert={true}`, and React 19 drops `inert=""`. */
const INERT: object = { inert: "inert" };

/** One room. An open thread or note covers it. */
export function RoomView({ roomId, onOpenRoom, onBack }: RoomViewProps) {
  const t = useT();
  const chat = useChat();
  const { inlinesReplies } = chat;
  const paneId = `kodama${useId()}`;
  const room = useChatState(({ rooms }) => rooms.get(roomId));
  const openRoom = useRef(onOpenRoom);
  openRoom.current = onOpenRoom;
  const [navigation] = useState(() =>
    roomNavigation(roomId, (id) => openRoom.current?.(id), inlinesReplies),
  );
  const { panel, root, note, seq } = useSyncExternalStore(
    navigation.onChange,
    navigation.currentRoute,
  ) as RoomRoute;
  const hasPanel = room !== undefined && panel !== undefined;
  const { readSeq = 0, unreadThreads = 0 } = room ?? {};
  useEffect(() => {
    if (inlinesReplies && unreadThreads > 0) {
      markRepliesRead(chat, roomId, readSeq);
    }
  }, [chat, inlinesReplies, roomId, readSeq, unreadThreads]);
  const closePanel = () => {
    navigation.navigate({ page: "room", roomId });
    // The room is inert until the next render.
    requestAnimationFrame(() => document.getElementById(paneId)?.focus({ preventScroll: true }));
  };
  return (
    <NavigationContext.Provider value={navigation}>
      {onBack && <Header room={room} onBack={onBack} />}
      <div className="relative flex min-h-0 flex-1">
        <div {...(hasPanel && INERT)} className="flex min-w-0 flex-1 flex-col">
          <Suspense>
            {room && unreadThreads > 0 && !inlinesReplies && <UnreadReplies room={room} />}
          </Suspense>
          <div className="flex min-h-0 flex-1">
            <CoveredContext.Provider value={useContext(CoveredContext) || hasPanel}>
              <RoomPage
                roomId={roomId}
                seq={hasPanel ? undefined : seq}
                threadSeq={root}
                paneId={paneId}
                messageSlots={inlinesReplies ? INLINE_SLOTS : MESSAGE_SLOTS}
                Tools={Tools}
              />
            </CoveredContext.Provider>
          </div>
        </div>
        {hasPanel && (
          <section
            data-part="panel"
            aria-label={t(root === undefined ? "note.label" : "thread.title")}
            className="absolute inset-0 z-30 flex flex-col bg-paper px-[max(0px,50%-24rem)] [--around:var(--paper)]"
          >
            <Suspense fallback={<Loading onClose={closePanel} />}>
              {root === undefined ? (
                <NotePane room={room} seq={note} onClose={closePanel} />
              ) : (
                <ThreadPane key={root} room={room} rootSeq={root} seq={seq} onClose={closePanel} />
              )}
            </Suspense>
          </section>
        )}
      </div>
    </NavigationContext.Provider>
  );
}

function Header({
  room,
  onBack,
}: {
  readonly room: Room | undefined;
  readonly onBack: () => void;
}) {
  const t = useT();
  return (
    <div className="flex shrink-0 items-center gap-1 border-b border-line p-1">
      <IconButton label={t("app.toList")} onClick={() => onBack()}>
        <ArrowLeft size={20} aria-hidden="true" />
      </IconButton>
      {room && <RoomName room={room} />}
    </div>
  );
}

function RoomName({ room }: { readonly room: Room }) {
  return (
    <bdi translate="no" className="truncate text-base font-bold">
      {useRoomName(room)}
    </bdi>
  );
}
