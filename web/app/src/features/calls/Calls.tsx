import { useChat, useChatState } from "@kodama/chat";
import { lazyPage, withTexts } from "@kodama/ui";
import { useStore } from "zustand";
import { IncomingCalls } from "./IncomingCalls";
import { ownCallOf } from "./store";

const loadCallLayer = withTexts(() => import("./CallLayer"));
// Not `lazyComponent`, because Suspense would delay the call by 300 ms.
const CallLayer = lazyPage(loadCallLayer);

/** Starts the download before the click. If it fails, the click retries and reports it. */
export function preloadCalls(): void {
  loadCallLayer().catch(() => undefined);
}

/** Loads the call interface when a call rings or the user starts one. Ringing does not wait for it. */
export function Calls() {
  const rings = useChatState(({ calls }) => [...calls.values()].some(({ ring }) => ring));
  const { request, call, failure } = useStore(ownCallOf(useChat()));
  return (
    <>
      {(rings || request || call || failure) && <CallLayer />}
      {rings && <IncomingCalls />}
    </>
  );
}
