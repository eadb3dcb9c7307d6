import { useChatState } from "@kodama/chat";
import { useEffect, useState } from "react";

const MAX_TIMER_MS = 2 ** 31 - 1;

/** Returns the end of the current pause. Renders again then, which the server does not announce. */
export function usePausedUntil(): Date | undefined {
  const endsAt = useChatState((state) => Date.parse(state.notificationSettings?.pausedUntil ?? ""));
  const [ended, setEnded] = useState(0);
  useEffect(() => {
    const waitMs = endsAt - Date.now();
    const timer = waitMs < MAX_TIMER_MS ? setTimeout(() => setEnded(endsAt), waitMs) : undefined;
    return () => clearTimeout(timer);
  }, [endsAt]);
  return endsAt > Math.max(ended, Date.now()) ? new Date(endsAt) : undefined;
}
