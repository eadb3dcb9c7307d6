import type { Message } from "@kodama/client";

/** Messages with a newer state of one of them; the same where it is none. */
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
