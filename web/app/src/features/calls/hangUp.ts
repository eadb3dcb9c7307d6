import type { ChatStore } from "@kodama/chat";
import type { MediaCall } from "./media/mediaCall";

/** How long the server lets a call ring. */
export const RING_MS = 45_000;

/**
 * Ends a call in a direct room when the other user has left it or has not answered, so that no
 * microphone stays open unattended. Other calls and external meetings continue.
 */
export function hangUpWhenAlone(
  call: Pick<MediaCall, "state" | "leave">,
  directPeerId: () => string | undefined,
): void {
  let isAnswered = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  call.state.subscribe(({ phase, peers, meetingUrl }) => {
    const peerId = directPeerId();
    if (phase === "ended" || meetingUrl || peerId === undefined) {
      clearTimeout(timer);
    } else if (peers.some(({ userId }) => userId === peerId)) {
      isAnswered = true;
      clearTimeout(timer);
    } else if (isAnswered) {
      call.leave();
    } else if (phase === "joined") {
      timer ??= setTimeout(() => call.leave(), RING_MS);
    }
  });
}

/** Calls `onDeclined` once if the other user of a direct room declines the call. */
export function watchDecline(
  call: Pick<MediaCall, "state" | "roomId">,
  store: ChatStore,
  onDeclined: () => void,
): void {
  // The frame can arrive before the response to the join, so both stores are watched.
  const subscriptions = [call.state.subscribe(check), store.subscribe(check)];
  function check(): void {
    const { phase, callId } = call.state.getState();
    const { calls, rooms } = store.getState();
    const frame = calls.get(call.roomId);
    const peerId = rooms.get(call.roomId)?.peer?.userId ?? "";
    const isDeclined =
      phase === "joined" && frame?.callId === callId && frame?.declinedBy?.includes(peerId);
    if (isDeclined || phase === "ended") {
      for (const unsubscribe of subscriptions) {
        unsubscribe();
      }
    }
    if (isDeclined) {
      onDeclined();
    }
  }
}
