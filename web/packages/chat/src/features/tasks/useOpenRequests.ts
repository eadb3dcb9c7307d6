import { type Message, withChanges } from "@kodama/client";
import { useMemo, useSyncExternalStore } from "react";
import { useChat } from "../../chat/context";
import { useServerList } from "../../chat/store/serverList";
import { requestsOf } from "./requestList";
import { isAwaited, isOwed } from "./rules";

/** Returns what the user owes and waits for. Responses that the server does not have yet count. */
export function useOpenRequests(): Record<"owed" | "awaited", readonly Message[]> {
  const chat = useChat();
  const { changes, userId } = chat.client;
  const listed = useServerList(requestsOf(chat).list, (items) => items);
  const pending = useSyncExternalStore(changes.pending.subscribe, changes.pending.get);
  return useMemo(() => {
    const messages = listed.map((message) => withChanges(message, pending, userId));
    return {
      owed: messages.filter((message) => isOwed(message, userId)),
      awaited: messages.filter((message) => isAwaited(message, userId)),
    };
  }, [listed, pending, userId]);
}
