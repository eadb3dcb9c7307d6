import { useState } from "react";
import { useChatState } from "../../../chat/context";
import { joinedCallIds } from "../../../chat/store/joinedCalls";

/** Whether the user has joined a call, in any tab or on any device, since `isActive` became true. */
export function useHasJoinedCall(isActive: boolean): boolean {
  const joined = useChatState((state) => joinedCallIds(state).join());
  const [before, setBefore] = useState(joined);
  if (!isActive && before !== joined) {
    setBefore(joined);
  }
  return joined.split(",").some((callId) => callId !== "" && !before.split(",").includes(callId));
}
