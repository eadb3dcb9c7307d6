import type { KodamaClient } from "@kodama/client";
import type { ChatStore } from "./store";

/** Records when the user last sent to each room in slow mode. Returns the functions that stop it. */
export function trackSlowMode(
  client: Pick<KodamaClient, "on" | "userId">,
  store: ChatStore,
): (() => void)[] {
  const intervalMs = (roomId: string) =>
    (store.getState().rooms.get(roomId)?.slowModeS ?? 0) * 1000;
  const record = (roomId: string, at: number) => {
    const { lastSentAt } = store.getState();
    if (intervalMs(roomId) > 0 && at > (lastSentAt.get(roomId) ?? 0)) {
      store.setState({ lastSentAt: new Map(lastSentAt).set(roomId, at) });
    }
  };
  return [
    // Covers reloads and disconnects. A running countdown is kept, because the clocks may differ.
    store.subscribe(({ rooms, lastSentAt }, before) => {
      for (const { roomId, slowModeUntil } of rooms === before.rooms ? [] : rooms.values()) {
        if (
          slowModeUntil &&
          slowModeUntil !== before.rooms.get(roomId)?.slowModeUntil &&
          (lastSentAt.get(roomId) ?? 0) + intervalMs(roomId) <= Date.now()
        ) {
          record(roomId, Math.min(Date.parse(slowModeUntil) - intervalMs(roomId), Date.now()));
        }
      }
    }),
    client.on("outbox", ({ roomId, state, refusal }) => {
      if (state === "acked" || state === "confirmed") {
        record(roomId, Date.now());
      } else if (refusal?.code === "not_allowed" && refusal.retryAfterMs) {
        record(roomId, Date.now() + refusal.retryAfterMs - intervalMs(roomId));
      }
    }),
    // Covers the user's other devices. The server's clock may be ahead of this one.
    client.on("message", ({ roomId, userId, timestamp }) => {
      if (userId === client.userId) {
        record(roomId, Math.min(Date.parse(timestamp), Date.now()));
      }
    }),
  ];
}
