import type { ChatParts } from "./readTracker";
import type { RoomCache } from "./roomCache";
import { ignoreUnknownRoute } from "./stateBatch";
import type { UserCache } from "./users";

interface ProfileParts extends ChatParts {
  readonly users: UserCache;
  readonly roomCache: RoomCache;
}

/** Fetches the profiles that changed before each connect. Returns a function that stops listening. */
export function syncProfiles(chat: ProfileParts): () => void {
  const { client, store, refresher, users, roomCache } = chat;
  const { api } = client;
  // The page reads profiles before it connects, so it takes the first cursor now.
  let cursor = api.profileChanges().then(
    ({ nextCursor }) => nextCursor,
    () => undefined,
  );

  async function catchUp(isLatest: () => boolean): Promise<void> {
    const changes = await api.profileChanges(await cursor).catch(ignoreUnknownRoute);
    if (!isLatest()) {
      return;
    }
    if (changes && !changes.reset) {
      users.update(changes.users);
    } else {
      users.invalidateAll();
      roomCache.invalidateAllMembers();
    }
    cursor = Promise.resolve(changes?.nextCursor);
    store.setState(({ profileSyncs }) => ({ profileSyncs: profileSyncs + 1 }));
  }

  return client.on("welcome", () => void refresher.runNow("profiles", catchUp));
}
