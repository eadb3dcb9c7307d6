import type { Chat } from "../../chat/chat";
import { perChat } from "../../chat/perChat";

/** No frame announces a change of the server's model settings. */
export const MAX_AGE_MS = 60_000;

/** The time of the last request, by room ID. The empty key stands for the server's models. */
const requestedAt = perChat(() => new Map<string, number>());

/** Fetches the user's models and a room's switch, unless they are recent. Never rejects. */
export async function refreshModel(chat: Chat, roomId: string): Promise<void> {
  const { client, store } = chat;
  await Promise.all([
    unlessRecent(chat, "", async () => store.setState({ model: await client.api.getModel() })),
    unlessRecent(chat, roomId, async () => {
      const { allowed } = await client.api.getRoomModel(roomId);
      store.setState(({ modelRooms }) => ({
        modelRooms: new Map(modelRooms).set(roomId, allowed),
      }));
    }),
  ]);
}

async function unlessRecent(chat: Chat, key: string, load: () => Promise<void>): Promise<void> {
  const times = requestedAt(chat);
  if (Date.now() - (times.get(key) ?? Number.NEGATIVE_INFINITY) >= MAX_AGE_MS) {
    times.set(key, Date.now());
    // The last known state stays, and the next use tries again.
    await load().catch(() => times.delete(key));
  }
}
