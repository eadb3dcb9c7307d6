import type { Message } from "@kodama/client";
import type { RoomRoute } from "@kodama/ui/browser";
import { create } from "zustand";

/** The ID of the note whose panel shows the editor. */
export const useEditedNote = create<string | null>(() => null);

export function noteRoute({ roomId, seq }: Pick<Message, "roomId" | "seq">): RoomRoute {
  return { page: "room", roomId, panel: "note", note: seq };
}
