import { KodamaClient, type Session } from "@kodama/client";

export function logUnreadMentions(session: Session) {
  const client = new KodamaClient({ session, features: ["state"] });
  client.on("state", async ({ roomId }) => {
    if (roomId) {
      console.log((await client.api.room(roomId)).unreadMentions);
    }
  });
  client.start();
  return client;
}

export function markMentionSeen(client: KodamaClient, roomId: string, seq: number) {
  return client.api.markMentionsRead(roomId, { seqs: [seq] }); // or { all: true }
}
