import type { Room } from "@kodama/client";
import { useIsGuest } from "../../../chat/context";

/** Returns what the user may change in a room. The role of a guest has no effect. */
export function useRoomRights(room: Room) {
  const isGuest = useIsGuest();
  const owns = !isGuest && room.role === "owner";
  const manages = owns || (!isGuest && room.role === "admin");
  return {
    owns,
    manages,
    /** Whether the user can set the name and the topic, and add members. */
    edits: !room.archived && (manages || (!isGuest && !!room.equalRights)),
  };
}
