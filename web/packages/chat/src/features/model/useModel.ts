import type { ModelAccess } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";
import { useChat, useChatState } from "../../chat/context";
import { modelsIn } from "../../chat/store/models";

/** Returns the connected models that the user may use. */
export function useModel(): ModelAccess {
  return useChatState((state) => state.model);
}

/** Like `useModel`, but empty until the room is known to allow models. Without a model, it requests nothing. */
export function useRoomModel(roomId: string): ModelAccess {
  const chat = useChat();
  const enabled = useChatState(({ model }) => Boolean(model.chat ?? model.speech));
  const refresh = async () => (await import("./refreshModel")).refreshModel(chat, roomId);
  useLoad(refresh, [chat, roomId], { enabled });
  return useChatState((state) => modelsIn(state, roomId));
}
