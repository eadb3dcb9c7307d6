import type { SendExtras } from "../schemas.js";

/** Returns only the extras that are set. `forward` may be a whole message, so only its key is kept. */
export function extrasOf(extras: SendExtras): SendExtras {
  const { poll, confirm, forward, data, request, note } = extras;
  return {
    ...(poll && { poll }),
    ...(confirm && { confirm }),
    ...(data && { data }),
    ...(request && { request }),
    ...(note && { note }),
    ...(forward && { forward: { roomId: forward.roomId, seq: forward.seq } }),
  };
}
