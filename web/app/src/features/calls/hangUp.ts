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
