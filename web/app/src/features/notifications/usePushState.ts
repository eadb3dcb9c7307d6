import { type Load, useLoad } from "@kodama/ui/requests";
import { useEffect } from "react";
import { type PushState, pushState } from "./push";

/** Loads the push state, and again when the service worker of a first visit has been installed. */
export function usePushState(userId: string): Load<PushState> {
  const load = useLoad(() => pushState(userId), [userId]);
  const { reload } = load;
  useEffect(() => {
    void globalThis.navigator?.serviceWorker?.ready.then(reload);
  }, [reload]);
  return load;
}
