import { Suspense, useDeferredValue, useEffect, useState } from "react";
import { onLocationChange } from "../../../browser/history";
import { useChatState } from "../../../chat/context";
import { lazyComponent } from "../../../ui/lazy";
import { closeRoomMenu, useRoomMenu } from "./openMenu";
import type { MenuDialog } from "./RoomMenuDialog";

const RoomMenu = lazyComponent(() => import("./RoomMenu"));
const RoomMenuDialog = lazyComponent(() => import("./RoomMenuDialog"));

/** Renders the open room menu, and the dialog that one of its items opens. */
export function RoomMenuLayer() {
  const target = useRoomMenu();
  // Deferred, because React delays lazy content by 300 ms after it has shown a fallback.
  const isReady = useDeferredValue(target !== null);
  const room = useChatState(({ rooms }) => target && rooms.get(target.roomId));
  const [dialog, setDialog] = useState<MenuDialog>();
  useEffect(() => {
    const path = location.pathname;
    return target
      ? onLocationChange(() => location.pathname !== path && closeRoomMenu())
      : undefined;
  }, [target]);
  return (
    <Suspense>
      {isReady && target && room && (
        <RoomMenu
          key={room.roomId}
          room={room}
          anchor={target.anchor}
          onDialog={(kind) => setDialog({ kind, room })}
          onClose={closeRoomMenu}
        />
      )}
      {dialog && <RoomMenuDialog {...dialog} onClose={() => setDialog(undefined)} />}
    </Suspense>
  );
}
