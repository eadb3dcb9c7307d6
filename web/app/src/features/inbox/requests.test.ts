import { requestsOf } from "@kodama/chat/tasks";
import { message, OTHER, room, SELF } from "@kodama/chat/testing";
import { expect, it } from "vitest";
import { FakeServer } from "../../../test/fake-server";
import { positionsOf, requestEntries } from "./entries";
import { entryAt, placeOf } from "./held";

const assignees = [{ userId: SELF, status: "open" }] as const;
const task = (roomId: string) =>
  message(1, {
    roomId,
    messageId: roomId,
    request: { kind: "task", status: "open", requesterId: OTHER, assignees },
  });

it("the requests of 300 rooms arrive with the state, and one request updates them", async () => {
  const server = new FakeServer();
  server.rooms = Array.from({ length: 300 }, (_, i) => room({ roomId: `r${i}` }));
  const owed = server.rooms.map(({ roomId }) => task(roomId));
  server.bodies["requests"] = { owed, awaited: owed.slice(0, 1), hasMore: false };
  const { list } = requestsOf(server.chat);
  expect(await server.connect()).not.toContain("/requests");
  expect(list.items).toHaveLength(300);

  server.bodies["requests"] = { owed: owed.slice(2), awaited: [], hasMore: false };
  server.send({ type: "state", changed: "requests" });
  server.send({ type: "state", changed: "requests" });
  expect(await server.settle()).toEqual(["/requests"]);
  expect(list.items).toHaveLength(298);
});

it("a new announcement is listed without a request", async () => {
  const server = new FakeServer();
  await server.connect();
  server.send({ type: "message", ...message(2, { confirmations: { count: 0 } }) });
  expect(await server.settle()).not.toContain("/requests");
  expect(requestsOf(server.chat).list.items.map(({ seq }) => seq)).toEqual([2]);
});

it("the row of a request marks nothing as read, and does not outlast the request", () => {
  const rooms = new Map([["r1", room({ lastSeq: 1, unread: 1 })]]);
  const entries = requestEntries(rooms, [task("r1")]);
  expect(entries.map(({ group }) => group)).toEqual(["requests"]);
  expect(positionsOf(entries)).toEqual([]);
  expect(entries.flatMap((entry) => entryAt(placeOf(entry), rooms, []))).toEqual([]);
});
