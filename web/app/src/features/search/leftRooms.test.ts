import { message } from "@kodama/chat/testing";
import { expect, test } from "vitest";
import { FakeServer } from "../../../test/fake-server";
import { searchOf } from "./plugin";

test("results from a room disappear when the user is removed, also from a late response", async () => {
  const server = new FakeServer();
  const messages = ["r1", "r2", "unloaded"].map((roomId, at) => message(at + 1, { roomId }));
  server.bodies["search"] = { messages };
  await server.connect();
  const search = searchOf(server.chat);
  const roomIds = () => search.store.getState().messages.map(({ roomId }) => roomId);
  const remove = (roomId: string) => server.send({ type: "room", roomId, change: "removed" });

  server.duringNextRequest = () => remove("unloaded");
  search.setView({ text: "plan" });
  await server.settle();
  expect(roomIds()).toEqual(["r1", "r2"]);
  remove("r1");
  expect(roomIds()).toEqual(["r2"]);
});
