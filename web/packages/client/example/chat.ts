import { KodamaClient, Session } from "@kodama/client";

const session = new Session({ baseUrl: "https://chat.example.org" });
const user =
  (await session.restore()) ??
  (await session.login({ username: "ann", password: "correct horse battery" }));
console.log(`signed in as ${user.displayName}`);

const client = new KodamaClient({ session });
client.on("message", (message) => {
  console.log(`${message.roomId} #${message.seq}: ${message.content}`);
  client.read(message.roomId, message.seq);
});
client.connection.subscribe(() => console.log(client.connection.get().status));
client.start();

const { rooms } = await session.api.rooms();
const room = rooms[0] ?? (await session.api.createRoom({ roomType: "group", name: "Tea" }));
const { clientId } = client.send(room.roomId, "Hello");
await client.acked(clientId); // The server has durably accepted the message.

// An observable view of one room. In React: useSyncExternalStore(timeline.subscribe, timeline.get).
const timeline = client.timeline(room.roomId);
timeline.subscribe(() => {
  const { messages, pending } = timeline.get();
  console.log(`${messages.length} messages, ${pending.length} pending`);
});

// To sign out, delete the user's local data, then end the session in all tabs.
await client.forget();
await session.logout();
