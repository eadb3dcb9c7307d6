import type { Room, TimelineView } from "@kodama/client";

/**
 * Whether the loaded messages contain the position at which a visit starts: the requested message,
 * the first unread message, or else the end of the room.
 */
export function canResume(
  { status, messages, hasBefore, hasAfter }: TimelineView,
  { unread, readSeq }: Pick<Room, "unread" | "readSeq">,
  targetSeq: number | undefined,
): boolean {
  if (status !== "ready") {
    return status === "loading" && targetSeq === undefined;
  }
  if (targetSeq !== undefined) {
    return messages.some(({ seq }) => seq === targetSeq);
  }
  const startsBefore = !hasBefore || (messages[0]?.seq ?? 0) <= readSeq + 1;
  const endsAfter = !hasAfter || (messages.at(-1)?.seq ?? 0) > readSeq;
  return unread > 0 ? startsBefore && endsAfter : !hasAfter;
}
