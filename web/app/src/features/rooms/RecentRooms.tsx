import { byActivity, useChat, useChatState } from "@kodama/chat";
import { useEffect, useState } from "react";
import { RoomItem } from "./RoomItem";
import { visitedOf } from "./sidebarLayout";

const COUNT = 8;

export function useRecordVisit(roomId: string | undefined): void {
  const visited = visitedOf(useChat());
  useEffect(() => {
    if (roomId !== undefined) {
      visited.setState((ids) => [...new Set([roomId, ...ids])].slice(0, COUNT + 1), true);
    }
  }, [visited, roomId]);
}

/** Lists the rooms that the user opened last, then the most recently active ones. */
export function RecentRooms({ openRoomId }: { readonly openRoomId: string | undefined }) {
  const chat = useChat();
  const rooms = useChatState((state) => state.rooms);
  // New messages do not reorder the list while it is shown.
  const [ids] = useState(() => [
    ...visitedOf(chat).getState(),
    ...byActivity(rooms).map(({ roomId }) => roomId),
  ]);
  const recent = [...new Set(ids)]
    .filter((id) => id !== openRoomId)
    .flatMap((id) => rooms.get(id) ?? []);
  return (
    <ul className="-mx-2">
      {recent.slice(0, COUNT).map((room) => (
        <li key={room.roomId}>
          <RoomItem room={room} open={false} />
        </li>
      ))}
    </ul>
  );
}
