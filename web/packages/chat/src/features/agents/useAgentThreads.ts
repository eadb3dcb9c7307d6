import { type AgentThreads, liveEvents } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { keyOf, shownOf } from "./agentThreads";

/** Combines the changes that a bot makes in quick succession. */
const RELOAD_DELAY_MS = 100;

/** Loads the titles, statuses and prompts of a room or thread, and keeps them current. */
export function useAgentThreads(
  roomId: string,
  rootSeq: number | undefined,
): AgentThreads | undefined {
  const chat = useChat();
  const { client } = chat;
  // A change before the server confirms the watch would be missed, so the request waits for that.
  const [isWatching, setWatching] = useState(false);
  const { value, reload } = useLoad(
    (signal) => client.api.bots.agentThreads(roomId, rootSeq, { signal }),
    [client, roomId, rootSeq],
    { enabled: isWatching },
  );
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const watch = liveEvents(client).watch(
      roomId,
      ({ name, data }) => {
        setWatching(true);
        if (
          name === "$agent" &&
          (!rootSeq || rootSeq === (data as { thread_seq: number }).thread_seq)
        ) {
          timer ??= setTimeout(() => {
            timer = undefined;
            void reload();
          }, RELOAD_DELAY_MS);
        }
      },
      () => setWatching(true),
    );
    return () => {
      clearTimeout(timer);
      watch.end();
    };
  }, [client, roomId, rootSeq, reload]);
  useEffect(() => {
    if (!value) {
      return;
    }
    const key = keyOf(roomId, rootSeq);
    shownOf(chat).setState({ [key]: value.threads });
    return () => shownOf(chat).setState(({ [key]: _, ...others }) => others, true);
  }, [chat, roomId, rootSeq, value]);
  return value;
}
