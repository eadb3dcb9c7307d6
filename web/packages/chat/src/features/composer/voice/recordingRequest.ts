import type { Chat } from "../../../chat/chat";
import { perChat } from "../../../chat/perChat";

/** A composer that opens later than this must not turn on the microphone. */
const MAX_AGE_MS = 5_000;

const requestsOf = perChat(() => new Map<string, number>());

/** Makes the composer that is about to open start a recording. */
export function requestRecording(chat: Chat, draftKey: string): void {
  requestsOf(chat).set(draftKey, performance.now() + MAX_AGE_MS);
}

/** Returns true once after `requestRecording`. */
export function takeRecordingRequest(chat: Chat, draftKey: string): boolean {
  const expiresAt = requestsOf(chat).get(draftKey) ?? 0;
  requestsOf(chat).delete(draftKey);
  return performance.now() < expiresAt;
}
