import type { SendExtras } from "../schemas.js";

/** Returns only the extras that are set. `forward` may be a whole message, so only its key is kept. */
export function extrasOf({ poll, confirm, forward, data }: SendExtras): SendExtras {
  return {
    ...(poll && { poll }),
    ...(confirm && { confirm }),
    ...(data && { data }),
    ...(forward && { forward: { roomId: forward.roomId, seq: forward.seq } }),
  };
}
