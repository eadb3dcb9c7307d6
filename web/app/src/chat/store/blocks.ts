import type { ChatParts } from "./readTracker";
import type { UserCache } from "./users";

/** A shorter disconnect, such as a server restart, causes no request. */
const LONG_ABSENCE_MS = 60_000;
/** Longer than the interval at which a background tab runs its timers. */
const SLEEP_MS = 150_000;

/** Keeps the blocked users equal to the server's. Returns the functions that stop listening. */
export function syncBlocks({
  client,
  store,
  refresher,
  users,
}: ChatParts & { readonly users: UserCache }): (() => void)[] {
  let absentSince: number | undefined;
  let awakeAt = Date.now();

  function load(): void {
    void refresher.runNow("blocks", async (isLatest) => {
      const blocked = await client.api.moderation.blockedUsers();
      if (isLatest()) {
        users.update(blocked);
        store.setState({ blocked: new Set(blocked.map(({ userId }) => userId)) });
      }
    });
  }

  /** A computer that sleeps notices the disconnect only when it wakes up. */
  function detectSleep(): void {
    if (Date.now() - awakeAt > SLEEP_MS) {
      absentSince = awakeAt;
    }
    awakeAt = Date.now();
  }

  const timer = setInterval(detectSleep, LONG_ABSENCE_MS);
  load();
  return [
    () => clearInterval(timer),
    client.on("state", ({ changed }) => (changed === "blocks" || changed === "all") && load()),
    client.connection.subscribe(() => {
      if (client.connection.get().status !== "online") {
        absentSince ??= Date.now();
      }
    }),
    client.on("welcome", () => {
      detectSleep();
      if (absentSince !== undefined && Date.now() - absentSince >= LONG_ABSENCE_MS) {
        load();
      }
      absentSince = undefined;
    }),
  ];
}
