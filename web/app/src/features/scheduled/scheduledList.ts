import { perChat } from "../../chat/perChat";
import { ServerList } from "../../chat/store/serverList";

/** The user's waiting and failed messages. Loaded on first use, and kept current until the client closes. */
export const scheduledOf = perChat(({ client, refresher }) => {
  const list = new ServerList("scheduled", refresher, async (cursor) => {
    const { scheduled, nextCursor } = await client.api.scheduled.list({ cursor, limit: 200 });
    return { items: scheduled, nextCursor };
  });
  client.on(
    "state",
    ({ changed }) => (changed === "scheduled" || changed === "all") && list.loadSoon(),
  );
  // Most users have none, and cause no request when a server restarts.
  client.on("welcome", () => list.items.length > 0 && list.loadSoon());
  void list.load();
  return list;
});
