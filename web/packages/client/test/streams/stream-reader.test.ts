import { expect, it, vi } from "vitest";
import { Random } from "../../../../testing/random.js";
import { liveEvents, NetworkError, ProblemError, StreamReader } from "../../src/index.js";
import { StreamText } from "../../src/streams/stream-text.js";
import { elapse } from "../fake/clock.js";
import { atEnd, startServer, TestClient, until } from "../fake/harness.js";

/** Returns a reader that has fetched the text "a". */
async function startReader() {
  const server = await startServer();
  server.room("r1", "ann");
  server.room("r2", "ann");
  const { client } = await new TestClient(server, "ann").online();
  const fetch = vi
    .spyOn(client.api.bots, "stream")
    .mockResolvedValue({ text: "a", streaming: true });
  liveEvents(client).watch("r2", vi.fn());
  const reader = new StreamReader(client, "r1", 1);
  atEnd(() => reader.close());
  // The second fetch follows the confirmation of the watch.
  await until(() => expect(fetch).toHaveBeenCalledTimes(2));
  const send = (offset: number, text: string, seq = 1) =>
    server.only.send({
      type: "event",
      room_id: "r1",
      name: "$stream",
      data: { seq, offset, text },
    });
  const shows = (text: string, streaming = true) =>
    until(() => expect(reader.get()).toEqual({ text, streaming }), 2_000);
  return { server, fetch, send, shows };
}

it("should append the pieces of its own stream without fetching", async () => {
  const { fetch, send, shows } = await startReader();
  send(1, "other", 2);
  send(0, "ab");
  send(2, "c");
  await shows("abc");
  expect(fetch).toHaveBeenCalledTimes(2);
});

it("should fetch a lost piece, and keep the pieces after it", async () => {
  const { fetch, send, shows } = await startReader();
  fetch
    .mockResolvedValue({ text: "ab", streaming: true })
    .mockRejectedValueOnce(new NetworkError());
  send(2, "c");
  send(3, "d");
  await shows("abcd");
});

it("should fetch a lost last piece", async () => {
  const { fetch, shows } = await startReader();
  fetch.mockResolvedValue({ text: "ab", streaming: true });
  await elapse(6_000);
  await shows("ab");
});

it("should find the end after a reconnect, and leave the application's watch", async () => {
  const { server, fetch, shows } = await startReader();
  expect(server.only.watchedRooms).toEqual(["r1", "r2"]);
  fetch.mockResolvedValue({ text: "Final", streaming: false });
  server.closeAll(1012);
  await shows("Final", false);
  await until(() => expect(server.only.watchedRooms).toEqual(["r2"]));
});

it("should end when the user has lost access", async () => {
  const { server, fetch, shows } = await startReader();
  fetch.mockRejectedValue(new ProblemError(404, "not_found", "", undefined));
  server.closeAll(1012);
  await shows("a", false);
});

it("should assemble a growing prefix from any pieces", () => {
  const whole = "abcdefghijklmnopqrstuvwxyz";
  const random = new Random(1);
  for (let run = 0; run < 50; run++) {
    const stream = new StreamText();
    for (let i = 0; i < 60; i++) {
      const before = stream.text.length;
      const offset = random.below(20);
      stream.add({ offset, text: whole.slice(offset, offset + random.below(7)) });
      expect(stream.text).toBe(whole.slice(0, Math.max(before, stream.text.length)));
    }
  }
});
