import type { Room } from "@kodama/client";
import { useRoomTitle } from "@kodama/react/internal/chat/store/names";

export function RoomTitle({ room }: { readonly room: Room }) {
  return <bdi translate="no">{useRoomTitle(room)}</bdi>;
}
