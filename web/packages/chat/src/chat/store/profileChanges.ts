import type { ChatParts } from "./readTracker";
import type { RoomCache } from "./roomCache";
import type { UserCache } from "./users";

interface ProfileParts extends ChatParts {
  readonly users: UserCache;
  readonly roomCache: RoomCache;
}

/** A page with more profiles than it can watch fetches the changes after one to two times this. */
const UNWATCHED_INTERVAL_MS = 300_000;

/**
 * Fetches the profile changes that the server does not send: those before each connect, and those of
 * users that the page no longer watches. Returns the functions that stop this.
 */
export function syncProfiles(chat: ProfileParts): (() => void)[] {
  const { client, store, refresher, users, roomCache } = chat;
  const { api } = client;
  // The page reads profiles before it connects, so it takes the first cursor now.
  let cursor = api.profileChanges().then(
    ({ nextCursor }) => nextCursor,
    () => undefined,
  );

  async function catchUp(isLatest: () => boolean): Promise<void> {
    const changes = await api.profileChanges(await cursor);
    if (!isLatest()) {
      return;
    }
    if (!changes.reset) {
      users.applyChanges(changes.users);
    } else {
      users.invalidateAll();
      roomCache.invalidateAllMembers();
    }
    cursor = Promise.resolve(changes.nextCursor);
    store.setState(({ profileSyncs }) => ({ profileSyncs: profileSyncs + 1 }));
  }

  const timer = setInterval(
    () => users.hasUnwatched && refresher.enqueue("profiles", catchUp),
    UNWATCHED_INTERVAL_MS * (1 + Math.random()),
  );
  return [
    () => clearInterval(timer),
    client.on("welcome", () => void refresher.runNow("profiles", catchUp)),
    client.on(
      "state",
      ({ changed }) => changed === "profiles" && refresher.enqueue("profiles", catchUp),
    ),
  ];
}
