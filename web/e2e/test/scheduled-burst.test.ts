import { randomUUID } from "node:crypto";
import { KodamaApi } from "@kodama/client";
import { runSql } from "../src/database.js";
import { skipIfMissing } from "../src/executables.js";
import { API_KEY, KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const USERS = 1_000;
const ROOMS = 100;

test("stores 1,000 messages that are due at once within 5 s", { tag: "@long" }, async () => {
  skipIfMissing("postgresql");
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  const sql = (text: string) => runSql(server.dataDirectory, text);
  const apiWith = (value: string) =>
    new KodamaApi({
      baseUrl: server.url,
      tokens: { accessToken: async () => ({ value, expiresAtMs: undefined }) },
    });
  const { admin } = apiWith(API_KEY);
  const users = await admin.createUsers(
    Array.from({ length: USERS }, (_, n) => ({ username: `user${n}` })),
  );
  const ids = users.map(({ userId }) => userId);
  const rooms = await admin.createRooms(
    Array.from({ length: ROOMS }, (_, room) => ({
      roomType: "group",
      name: `Team ${room}`,
      memberIds: ids.filter((_, n) => n % ROOMS === room),
    })),
  );
  const sendAt = new Date(Date.now() + 86_400_000).toISOString();
  for (const [n, { accessToken }] of (await admin.createTokens(ids, 3_600)).entries()) {
    await apiWith(accessToken).scheduled.create({
      roomId: rooms[n % ROOMS] ?? "",
      clientId: randomUUID(),
      content: "Good morning",
      sendAt,
    });
  }

  const start = performance.now();
  await sql("UPDATE scheduled_messages SET send_at = now(), due_at = now()");
  await expect
    .poll(() => sql("SELECT count(*) FROM messages"), { intervals: [200] })
    .toBe(String(USERS));
  const elapsedMs = Math.round(performance.now() - start);

  process.stdout.write(`${USERS} scheduled messages were stored in ${elapsedMs} ms\n`);
  expect(elapsedMs).toBeLessThan(5_000);
});
