import { type Extensions, useChat, useChatState } from "@kodama/chat";
import { CommandProvider } from "@kodama/chat/commands";
import { Layers, MessageContexts } from "@kodama/chat/conversation";
import { MessageDialogs } from "@kodama/chat/messages";
import { Empty, Loading, usePortal } from "@kodama/ui";
import { CoveredContext } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Suspense, useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { RoomView, type RoomViewProps } from "./RoomView";
import { useLayerOwner } from "./useLayerOwner";

/** Only the commands of bots are available, and they do not navigate. */
const NO_COMMANDS = { load: async () => [], navigate: () => undefined };

interface Props extends Omit<RoomViewProps, "roomId"> {
  readonly roomId?: string | undefined;
  readonly externalId?: string | undefined;
  readonly extensions: Extensions;
}

export default function ConversationView({ roomId, externalId, extensions, ...rest }: Props) {
  const t = useT();
  const found = useExternalRoom(roomId === undefined ? externalId : undefined);
  const shownId = roomId ?? found;
  const portal = usePortal();
  const [ownsLayers, onUse] = useLayerOwner();
  const [element, setElement] = useState<HTMLElement | null>(null);
  const isInViewport = useIsInViewport(element);
  const layersSlot =
    ownsLayers &&
    createPortal(
      <Suspense>
        <Layers />
        <MessageDialogs />
      </Suspense>,
      portal,
    );
  return (
    <MessageContexts extensions={extensions}>
      <CommandProvider {...NO_COMMANDS}>
        <div
          ref={setElement}
          onPointerDownCapture={onUse}
          onFocusCapture={onUse}
          className="isolate flex min-h-0 flex-1 flex-col"
        >
          {shownId ? (
            <CoveredContext.Provider value={!isInViewport}>
              <RoomView key={shownId} {...rest} roomId={shownId} />
            </CoveredContext.Provider>
          ) : externalId !== undefined && found === undefined ? (
            <Loading />
          ) : (
            <div className="m-auto">
              <Empty title={t(shownId === undefined ? "list.select" : "room.gone")} />
            </div>
          )}
        </div>
        {layersSlot}
      </CommandProvider>
    </MessageContexts>
  );
}

/** Returns the ID of the room with an external ID, null if the user has none, or undefined until that is known. */
function useExternalRoom(externalId: string | undefined): string | null | undefined {
  const chat = useChat();
  const roomId = useChatState(({ rooms }) =>
    externalId === undefined
      ? undefined
      : [...rooms.values()].find((room) => room.externalId === externalId)?.roomId,
  );
  const hasAllRooms = useChatState((state) => state.hasAllRooms);
  const isSought = externalId !== undefined && roomId === undefined;
  const isBeyondLoaded = useChatState((state) => isSought && state.roomsCursor !== undefined);
  useEffect(() => {
    if (isBeyondLoaded) {
      chat.rooms.loadAll();
    }
  }, [chat, isBeyondLoaded]);
  return isSought && hasAllRooms ? null : roomId;
}

/** Messages that the page has hidden or scrolled away must stay unread. */
function useIsInViewport(element: Element | null): boolean {
  const [isInViewport, setInViewport] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      setInViewport(entries.at(-1)?.isIntersecting ?? false),
    );
    if (element) {
      observer.observe(element);
    }
    return () => observer.disconnect();
  }, [element]);
  return isInViewport;
}
