import type { Room } from "@kodama/client";
import type { ReactNode } from "react";
import { useKodama } from "./context.js";
import { useConnection, useRooms } from "./hooks.js";

export interface RoomListProps {
  /** The ID of the highlighted room. */
  readonly selected?: string | undefined;
  readonly onSelect: (roomId: string) => void;
  /** Returns a line that appears below a room's name, such as an order number. */
  readonly subtitle?: ((room: Room) => ReactNode) | undefined;
  readonly className?: string | undefined;
}

/** The user's rooms, most recently active first, with their last messages and unread counts. */
export function RoomList({ className = "", ...props }: RoomListProps): ReactNode {
  const { runtime, chat } = useKodama();
  const connection = useConnection();
  const rooms = useRooms();
  return (
    <div className={`kodama kodama-room-list ${className}`}>
      {runtime && (
        <runtime.Frame chat={chat} connection={connection}>
          <runtime.RoomListView {...props} rooms={rooms} />
        </runtime.Frame>
      )}
    </div>
  );
}
