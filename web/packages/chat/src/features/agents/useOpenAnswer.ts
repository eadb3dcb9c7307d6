import { liveEvents, type Message, type Room } from "@kodama/client";
import { hasText } from "@kodama/ui";
import { useNavigation } from "@kodama/ui/browser";
import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";

/** This code loads on demand, so the user may have sent a message just before. */
const LOAD_TIME_MS = 5_000;

/** The last question of each room whose answer has started. Its thread opens only once. */
const answeredOf = perChat(() => new Map<string, number>());

/** Opens the thread of the message that the user has just sent, when an agent starts to answer. */
export function useOpenAnswer(
  { roomId, lastSeq }: Room,
  messages: readonly Message[],
  isAgent: boolean,
): void {
  const chat = useChat();
  const { client } = chat;
  const { navigate } = useNavigation();
  const [mounted] = useState(() => ({ lastSeq, atMs: Date.now() }));
  const [statusSeq, setStatusSeq] = useState<number>();
  useEffect(() => {
    const watch = liveEvents(client).watch(
      roomId,
      ({ name, data }) =>
        name === "$status" && setStatusSeq((data as { thread_seq?: number }).thread_seq),
      () => undefined, // The answer itself still opens the thread.
    );
    return () => watch.end();
  }, [client, roomId]);

  const question = messages.findLast(
    ({ userId, threadSeq }) => userId === client.userId && threadSeq === undefined,
  );
  const isNew =
    question &&
    (question.seq > mounted.lastSeq ||
      Math.abs(mounted.atMs - Date.parse(question.timestamp)) < LOAD_TIME_MS);
  const root =
    isAgent && isNew && (question.replies || question.seq === statusSeq) ? question.seq : 0;
  useEffect(() => {
    const answered = answeredOf(chat);
    if (root <= (answered.get(roomId) ?? 0)) {
      return;
    }
    answered.set(roomId, root);
    if (!hasText(document.activeElement)) {
      navigate({ page: "room", roomId, panel: "thread", root });
    }
  }, [chat, navigate, roomId, root]);
}
