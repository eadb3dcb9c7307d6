import type { ChatPlugin } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { ServerList } from "../../chat/store/serverList";
import { fetchState } from "../../chat/store/stateBatch";

/** The user's waiting and failed messages. */
export const scheduledOf = perChat(
  ({ client: { api }, refresher }) =>
    new ServerList("scheduled", refresher, async (cursor) => {
      const read = () => api.scheduled.list({ cursor, limit: 200 });
      const page = await (cursor ? read() : fetchState(api, "scheduled", read));
      return { items: page.scheduled, nextCursor: page.nextCursor };
    }),
);

export const scheduledPlugin: ChatPlugin = {
  start(chat) {
    const list = scheduledOf(chat);
    return [
      chat.client.on("welcome", () => void list.load()),
      chat.client.on(
        "state",
        ({ changed }) => (changed === "scheduled" || changed === "all") && list.loadSoon(),
      ),
    ];
  },
};
