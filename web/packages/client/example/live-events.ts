import { type KodamaClient, liveEvents } from "@kodama/client";

export function follow(client: KodamaClient, roomId: string) {
  const events = liveEvents(client);
  const watch = events.watch(roomId, ({ name, data, from }) => {
    console.log(name, data, from); // The server sends `watchers` with the number of watchers.
  });

  events.send(roomId, "heart", { x: 0.25 }); // Not retained. Returns false while offline.
  events.send(roomId, "price", 101.5, { keep: "last" }); // Retained for a day for later watchers.
  events.send(roomId, "cursor", { line: 7 }, { keep: "here" }); // Retained while connected.

  return () => watch.end();
}
