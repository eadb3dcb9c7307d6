import { type Load, useLoad } from "@kodama/ui/requests";
import { type PushState, pushState } from "./push";

/** Loads the push state, and again when the service worker of a first visit has been installed. */
export function usePushState(userId: string): Load<PushState> {
  const { value: worker } = useLoad(async () => globalThis.navigator?.serviceWorker?.ready, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the state depends on the active worker
  return useLoad(() => pushState(userId), [userId, worker], { keepPrevious: true });
}
