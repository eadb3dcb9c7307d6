import type { ChatState } from "./store";

/** Returns the IDs of the calls that the user is in, in any tab or on any device. */
export function joinedCallIds({ calls, self }: ChatState): string[] {
  return [...calls.values()]
    .filter(({ participants }) => participants.some(({ userId }) => userId === self.userId))
    .map(({ callId }) => callId);
}
