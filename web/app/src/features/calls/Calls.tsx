import { useStore } from "zustand";
import { useChat, useChatState } from "../../chat/context";
import { lazyPage, withTexts } from "../../ui/lazy";
import { ownCallOf } from "./store";

// Not `lazyComponent`, because Suspense would delay the ringing by 300 ms.
const CallLayer = lazyPage(withTexts(() => import("./CallLayer")));

/** Loads the call interface when a call rings or the user starts one. */
export function Calls() {
  const rings = useChatState(({ calls }) => [...calls.values()].some(({ ring }) => ring));
  const { request, call, failure } = useStore(ownCallOf(useChat()));
  return (rings || request || call || failure) && <CallLayer />;
}
