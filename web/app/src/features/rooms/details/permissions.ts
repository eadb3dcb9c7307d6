import { useIsGuest } from "@kodama/chat";
import { managesAsMember } from "@kodama/chat/messages";
import type { Room } from "@kodama/client";

export function useRoomRights(room: Room) {
  return roomRights(room, useIsGuest());
}

/** Returns what the user may change in a room. A guest has at most the rights of a room admin. */
export function roomRights(room: Room, isGuest: boolean) {
  const manages = room.role === "owner" || room.role === "admin";
  const edits = !room.archived && (manages || (!isGuest && !!room.equalRights));
  return {
    owns: room.role === "owner" && !isGuest,
    manages,
    /** Whether the user can unarchive a conversation that has no owner. */
    restores: !!room.archived && !isGuest && !!room.equalRights,
    /** Whether the user can rename the room, and do all that `maintains` allows. */
    edits,
    /** Whether the user can set the topic. All but guests can then also add members. */
    maintains: edits || (!room.archived && managesAsMember(room, isGuest)),
  };
}
