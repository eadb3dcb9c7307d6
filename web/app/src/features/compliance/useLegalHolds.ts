import { useChat, useChatState } from "@kodama/chat";
import { useLoad } from "@kodama/ui/requests";

/** Loads which users and rooms are under a legal hold. Only administrators may know that. */
export function useLegalHolds() {
  const { admin } = useChat().client.api;
  const enabled = useChatState((state) => state.self.admin === true);
  const { value = [], reload } = useLoad((signal) => admin.holds({ signal }), [admin], { enabled });
  return { heldIds: new Set(value.map(({ userId, roomId }) => userId ?? roomId)), reload };
}
