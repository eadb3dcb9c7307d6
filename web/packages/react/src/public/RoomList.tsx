import type { Room } from "@kodama/client";
import type { ReactNode } from "react";
import { LoadFailure } from "../embedded/LoadFailure.js";
import { useKodama } from "./context.js";
import { type RoomQuery, useConnection, useRooms } from "./hooks.js";

export interface RoomListProps {
  /** The ID of the highlighted room. */
  readonly selected?: string | undefined;
  readonly onSelect: (roomId: string) => void;
  /** Returns a line that appears below a room's name, such as an order number. */
  readonly subtitle?: ((room: Room) => ReactNode) | undefined;
  /** Returns whether to list a room. It is applied to all of the user's rooms. */
  readonly filter?: RoomQuery["filter"];
  /** Compares two rooms, as for `Array.sort`. It is applied to all of the user's rooms. */
  readonly sort?: RoomQuery["sort"];
  readonly className?: string | undefined;
}

/** The user's rooms, most recently active first, with their last messages and unread counts. */
export function RoomList({ className = "", filter, sort, ...props }: RoomListProps): ReactNode {
  const { runtime, loadFailure, chat } = useKodama();
  const connection = useConnection();
  const rooms = useRooms({ filter, sort });
  return (
    <div className={`kodama kodama-room-list ${className}`}>
      <LoadFailure text={loadFailure} />
      {runtime && (
        <runtime.Frame chat={chat} connection={connection}>
          <runtime.RoomListView {...props} rooms={rooms} isFiltered={filter !== undefined} />
        </runtime.Frame>
      )}
    </div>
  );
}
