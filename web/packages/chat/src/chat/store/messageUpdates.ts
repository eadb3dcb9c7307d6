import type { Message } from "@kodama/client";

/** Replaces a message with its newer revision. Returns the same array if nothing changes. */
export function withUpdatedMessage(
  messages: readonly Message[],
  state: Message,
): readonly Message[] {
  const isOlder = ({ messageId, rev = 0 }: Message) =>
    messageId === state.messageId && rev < (state.rev ?? 0);
  return messages.some(isOlder)
    ? messages.map((message) => (isOlder(message) ? state : message))
    : messages;
}
