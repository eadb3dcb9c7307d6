import { useState } from "react";
import { useChatState } from "../../../chat/context";

/** Whether the user has joined a call, in any tab or on any device, since `isActive` became true. */
export function useHasJoinedCall(isActive: boolean): boolean {
  const joined = useChatState(({ calls, self }) =>
    [...calls.values()]
      .filter(({ participants }) => participants.some(({ userId }) => userId === self.userId))
      .map(({ callId }) => callId)
      .join(),
  );
  const [before, setBefore] = useState(joined);
  if (!isActive && before !== joined) {
    setBefore(joined);
  }
  return joined.split(",").some((callId) => callId !== "" && !before.split(",").includes(callId));
}
