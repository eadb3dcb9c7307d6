import { type Message, mergeNewer } from "@kodama/client";
import type { ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { ServerList } from "../../chat/store/serverList";
import { fetchState } from "../../chat/store/stateBatch";

/** The tasks, approvals and confirmation requests that the user owes or waits for, in all rooms. */
export const requestsOf = perChat(({ client: { api }, refresher }) => {
  const requests = {
    /** Whether the server has cut off the list. */
    hasMore: false,
    list: new ServerList<Message>("requests", refresher, async () => {
      const { owed, awaited, hasMore } = await fetchState(api, "requests", () =>
        api.listRequests(),
      );
      requests.hasMore = hasMore;
      return { items: awaited.reduce(withMessage, owed) };
    }),
  };
  return requests;
});

/** Appends a message unless the list has it. */
export function withMessage(messages: readonly Message[], added: Message): readonly Message[] {
  return messages.some(({ messageId }) => messageId === added.messageId)
    ? messages
    : [...messages, added];
}

export const requestsPlugin: ChatPlugin = {
  start(chat) {
    const { client, store } = chat;
    const { list } = requestsOf(chat);
    return [
      client.on("welcome", () => void list.load()),
      client.on("restored", () => list.loadSoon()),
      client.on("state", ({ changed }) => /^(requests|all)$/.test(changed) && list.loadSoon()),
      // A confirmation request causes no `state` frame, because all members would reload at once.
      client.on("message", (message) => {
        if (message.confirmations && !store.getState().blocked.has(message.userId)) {
          list.change((messages) => withMessage(messages, message));
        }
      }),
      client.on("changed", (message) =>
        list.change((messages) =>
          messages.map((known) =>
            known.messageId === message.messageId ? mergeNewer(known, message) : known,
          ),
        ),
      ),
      client.on("room", ({ roomId, change }) => {
        if (change === "removed" || change === "deleted") {
          list.change((messages) => messages.filter((message) => message.roomId !== roomId));
        }
      }),
    ];
  },
};
