import type { Message, OutboxEntry, Room, User } from "@kodama/client";
import { mentionsUser } from "../../chat/store/mentions";

/** Questions and requests, in either language. A `?` within an address is none. */
const QUESTION =
  /[?？](?![\w=&%#])|お願い(?:し|いた|致)|ください|下さい|(?:ます|です|でしょう|ません)か(?![\p{L}])|\b(?:please|(?:could|can|would|will) you)\b/iu;

export function isQuestion(content: string): boolean {
  return QUESTION.test(content);
}

/**
 * The newest message that waits for a word of this person: it names them, or asks them in a talk or about what
 * they wrote. Undefined once they have written or reacted since. `messages` are the newest at that place.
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
  const last = messages.findLast((message) => isOwn(message.userId) || isFor(message));
  const isAnswered =
    pending.length > 0 ||
    isOwn(last?.userId) ||
    last?.reactions?.some(({ mine }) => mine) ||
    last?.replies?.userIds.includes(self.userId);
  return isAnswered ? undefined : last;
}
