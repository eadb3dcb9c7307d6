import type { ModelAccess } from "@kodama/client";
import type { ChatState } from "./store";

const NO_MODELS: ModelAccess = {};

/** Returns the models that the user may use in a room: none until it is known to allow them. */
export function modelsIn(
  { model, modelRooms }: Pick<ChatState, "model" | "modelRooms">,
  roomId: string,
): ModelAccess {
  return modelRooms.get(roomId) ? model : NO_MODELS;
}
