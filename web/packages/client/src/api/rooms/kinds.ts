import type { Room } from "../schemas.js";

/** Whether a room is a direct message to several users: a group without a name. */
export function isGroupMessage(room: Pick<Room, "roomType" | "name">): boolean {
  return room.roomType === "group" && room.name === null;
}

/** Whether a room is a direct room or a group message. */
export function isDirectMessage(room: Pick<Room, "roomType" | "name">): boolean {
  return room.roomType === "direct" || isGroupMessage(room);
}
