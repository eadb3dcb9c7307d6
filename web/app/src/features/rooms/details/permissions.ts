import type { Room } from "@kodama/client";

/** Whether the user is an owner or admin of the room. */
export function canManage(room: Room): boolean {
  return room.roomType !== "direct" && (room.role === "owner" || room.role === "admin");
}

export function canEdit(room: Room): boolean {
  return canManage(room) && !room.archived;
}
