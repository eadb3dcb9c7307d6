import type { Placement } from "./types.js";

/** What there is to say of where a message belongs. */
export function placementOf({ quoteSeq, threadSeq, inRoom, quiet }: Placement): Placement {
  return {
    ...(quoteSeq !== undefined && { quoteSeq }),
    ...(threadSeq !== undefined && { threadSeq }),
    ...(inRoom && { inRoom }),
    ...(quiet && { quiet }),
  };
}

/** Whether the room itself shows a message, and not only its thread. */
export function isInRoom({ threadSeq, inRoom }: Placement): boolean {
  return threadSeq === undefined || inRoom === true;
}
