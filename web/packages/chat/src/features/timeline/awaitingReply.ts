import type { Message, OutboxEntry, Room, User } from "@kodama/client";
import { mentionsUser } from "../../chat/store/mentions";

/** Matches questions, and requests in English and Japanese. A `?` inside a URL does not count. */
const QUESTION =
  /[?？\u061f](?![\w=&%#])|お願い(?:し|いた|致)|ください|下さい|(?:ます|です|でしょう|ません)か(?![\p{L}])|\b(?:please|(?:could|can|would|will) you)\b/iu;

export function isQuestion(content: string): boolean {
  return QUESTION.test(content);
}

/**
 * Returns the last message if it awaits the user's reply: a mention, or a question in a direct
 * room or in reply to the user's message. Returns undefined once the user has written or reacted.
 * `messages` must be the latest of the room or thread.
 */
export function findAwaitingReply(
  messages: readonly Message[],
  pending: readonly OutboxEntry[],
  { roomType }: Pick<Room, "roomType">,
  self: Pick<User, "userId" | "username">,
): Message | undefined {
  const isOwn = (userId: string | undefined) => userId === self.userId;
  const isFor = (message: Message) => {
    const about = message.quoteSeq ?? message.threadSeq;
    return (
      message.messageType !== "deleted" &&
      (mentionsUser(message, self.userId) ||
        (isQuestion(message.content) &&
          (roomType === "direct" || isOwn(messages.find(({ seq }) => seq === about)?.userId))))
    );
  };
  const last = messages.at(-1);
  const isAnswered =
    pending.length > 0 ||
    isOwn(last?.userId) ||
    // Polls, confirmation requests, tasks and approvals have their own buttons.
    last?.poll ||
    last?.confirmations ||
    last?.request ||
    last?.reactions?.some(({ mine }) => mine) ||
    last?.replies?.userIds.includes(self.userId);
  return last && isFor(last) && !isAnswered ? last : undefined;
}
