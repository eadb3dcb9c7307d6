import { useChatState } from "../../chat/context";
import { type Models, NO_MODELS } from "../../chat/store/models";

/** Returns the connected models that the user may use. */
export function useModel(): Models {
  return useChatState((state) => state.model);
}

/** Like `useModel`, but empty until the room is known to allow models. */
export function useRoomModel(roomId: string): Models {
  const model = useModel();
  return useChatState((state) => state.modelRooms.get(roomId)) ? model : NO_MODELS;
}
