import { useChatState } from "@kodama/chat";
import { lazyComponent } from "@kodama/ui";
import { Suspense, useDeferredValue, useEffect } from "react";
import { onLocationChange } from "../../../browser/history";
import { closeRoomMenu, useRoomMenu } from "./openMenu";

const RoomMenu = lazyComponent(() => import("./RoomMenu"));

/** Renders the open room menu. */
export function RoomMenuLayer() {
  const target = useRoomMenu();
  // Deferred, because React delays lazy content by 300 ms after it has shown a fallback.
  const isReady = useDeferredValue(target !== null);
  const room = useChatState(({ rooms }) => target && rooms.get(target.roomId));
  useEffect(() => {
    const path = location.pathname;
    return target
      ? onLocationChange(() => location.pathname !== path && closeRoomMenu())
      : undefined;
  }, [target]);
  return (
    <Suspense>
      {isReady && target && room && (
        <RoomMenu key={room.roomId} room={room} anchor={target.anchor} onClose={closeRoomMenu} />
      )}
    </Suspense>
  );
}
