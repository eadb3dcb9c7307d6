import type { SendExtras } from "./types.js";

/** Returns only the extras that are set. `forward` may be a whole message, so only its key is kept. */
export function extrasOf({ poll, confirm, forward }: SendExtras): SendExtras {
  return {
    ...(poll && { poll }),
    ...(confirm && { confirm }),
    ...(forward && { forward: { roomId: forward.roomId, seq: forward.seq } }),
  };
}
