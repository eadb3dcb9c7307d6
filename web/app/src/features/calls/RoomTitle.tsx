import { useRoomTitle } from "@kodama/chat";
import type { Room } from "@kodama/client";

export function RoomTitle({ room }: { readonly room: Room }) {
  return <bdi translate="no">{useRoomTitle(room)}</bdi>;
}
