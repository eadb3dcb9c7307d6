import { liveEvents } from "@kodama/client";
import { useEffect, useEffectEvent } from "react";
import { navigate } from "../../browser/router";
import { useChat } from "../../chat/context";

/** Opens the thread of the last message sent from this tab, when an agent starts to answer there. */
export function useOpenAnswer(roomId: string, isAgent: boolean): void {
  const { client } = useChat();
  const open = useEffectEvent((root: number) => {
    const focused = document.activeElement;
    const isTyping = focused instanceof HTMLTextAreaElement && focused.value !== "";
    if (isAgent && !isTyping) {
      navigate({ page: "room", roomId, panel: "thread", root });
    }
  });
  useEffect(() => {
    let clientId: string | undefined;
    let questionSeq: number | undefined;
    const answered = (threadSeq: number | undefined) => {
      if (threadSeq !== undefined && threadSeq === questionSeq) {
        questionSeq = undefined;
        open(threadSeq);
      }
    };
    const watch = liveEvents(client).watch(
      roomId,
      ({ name, data }) =>
        name === "$status" && answered((data as { thread_seq?: number }).thread_seq),
      () => undefined, // The answer itself still opens the thread.
    );
    const stopOutbox = client.on("outbox", (entry) => {
      if (entry.roomId === roomId && entry.state === "queued") {
        clientId = entry.clientId;
      }
    });
    const stopMessages = client.on("message", (message) => {
      if (message.clientId === clientId) {
        questionSeq = message.seq;
      } else if (message.roomId === roomId && message.userId !== client.userId) {
        answered(message.threadSeq);
      }
    });
    return () => {
      watch.end();
      stopOutbox();
      stopMessages();
    };
  }, [client, roomId]);
}
