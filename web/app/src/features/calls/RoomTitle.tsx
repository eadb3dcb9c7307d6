import type { Room } from "@kodama/client";
import { useRoomTitle } from "../../chat/store/names";

export function RoomTitle({ room }: { readonly room: Room }) {
  return <bdi translate="no">{useRoomTitle(room)}</bdi>;
}
