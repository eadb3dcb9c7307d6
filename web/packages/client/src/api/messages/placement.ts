import type { Placement } from "../schemas.js";

/** Returns only the placement fields that are set. */
export function placementOf({ quoteSeq, threadSeq, inRoom, quiet }: Placement): Placement {
  return {
    ...(quoteSeq !== undefined && { quoteSeq }),
    ...(threadSeq !== undefined && { threadSeq }),
    ...(inRoom && { inRoom }),
    ...(quiet && { quiet }),
  };
}

/** Returns whether a message is shown in the room's timeline, and not only in its thread. */
export function isInRoom({ threadSeq, inRoom }: Placement): boolean {
  return threadSeq === undefined || inRoom === true;
}
