import { beforeEach, expect, it } from "vitest";
import {
  type ClientOptions,
  MemoryOutboxStore,
  type Message,
  type PendingChange,
  RefusedError,
  type StoredChange,
  withChanges,
} from "../../src/index.js";
import { atEnd, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

const PATH = "/rooms/r1/messages/1";
let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  server.append("r1", "ann", crypto.randomUUID(), "A new laptop");
});

async function open(options: Partial<ClientOptions> = {}) {
  const ann = await new TestClient(server, "ann", options).online();
  const timeline = ann.client.timeline("r1");
  atEnd(() => timeline.close());
  await until(() => expect(timeline.get().status).toBe("ready"));
  return { ann, changes: ann.client.changes, shown: () => timeline.get().messages[0] as Message };
}

async function disconnect(user: TestClient): Promise<void> {
  server.faults.refuseUpgrade = () => true;
  server.closeAll(1012);
  await until(() => expect(user.status).toBe("waiting"));
}

it("should show a task offline, and send its changes in order after a reload", async () => {
  const options = {
    outbox: new MemoryOutboxStore(),
    changes: new MemoryOutboxStore<StoredChange>(),
    deviceId: "d1",
  };
  const { ann, changes, shown } = await open(options);
  await disconnect(ann);

  changes.setRequest(shown(), { kind: "task", assigneeIds: ["ann"] });
  changes.respondToRequest(shown(), "done");
  expect(shown().request).toMatchObject({ status: "done", requesterId: "ann" });
  changes.setRequest(shown(), { kind: "task", assigneeIds: ["ann", "bob"], needsAll: true });

  expect(shown().request).toMatchObject({
    status: "open",
    assignees: [
      { userId: "ann", status: "done" },
      { userId: "bob", status: "open" },
    ],
  });
  expect(changes.pending.get()).toHaveLength(3);
  expect(await ann.client.countUnsent()).toBe(3);
  await until(async () => expect(await options.changes.load("d1")).toHaveLength(3));
  ann.client.close();

  const sent: string[] = [];
  server.faults.refuseUpgrade = () => false;
  server.faults.http = (method, path) => {
    if (!path.includes("/request")) {
      return undefined;
    }
    sent.push(`${method} ${path.split("?")[0]}`);
    return {
      status: 200,
      type: "application/json",
      body: JSON.stringify(server.messages("r1")[0]),
    };
  };
  await open(options);
  await until(async () => expect(await options.changes.owners()).toEqual([]));
  expect(sent).toEqual([
    `PUT ${PATH}/request`,
    `PUT ${PATH}/request/response`,
    `PUT ${PATH}/request`,
  ]);
});

it("should roll back a rejected change, and report it", async () => {
  const { ann, changes, shown } = await open();
  const events: string[] = [];
  ann.client.on("refused", ({ deed }) => events.push(deed.kind));
  server.faults.http = (_, path) => (path.includes("/note") ? 422 : undefined);

  changes.shareAsNote(shown());

  expect(shown().note).toEqual({});
  await until(() => expect(events).toEqual(["shareAsNote"]));
  expect(shown().note).toBeUndefined();
});

it("should bind only a decision to the text that the user saw", async () => {
  const { changes, shown } = await open();

  expect(changes.respondToRequest(shown(), "approved").deed).toMatchObject({
    response: { status: "approved", content: "A new laptop" },
  });
  expect(changes.respondToRequest(shown(), "done").deed).toEqual({
    kind: "respondToRequest",
    response: { status: "done" },
  });
});

it.each([
  ["approved", "open", "open"],
  ["approved", "approved", "approved"],
  ["approved", "returned", "returned"],
  ["declined", "approved", "declined"],
] as const)(
  "should predict that %s beside %s leaves an approval %s",
  async (status, other, result) => {
    const { shown } = await open();
    const assignees = [
      { userId: "ann", status: "open" },
      { userId: "bob", status: other },
    ] as const;
    const request = {
      kind: "approval",
      status: "open",
      requesterId: "cy",
      needsAll: true,
      assignees,
    } as const;
    const deed = { kind: "respondToRequest", response: { status } } as const;
    const change: PendingChange = {
      clientId: "c",
      roomId: "r1",
      seq: 1,
      createdAtMs: 0,
      state: "queued",
      deed,
    };

    expect(withChanges({ ...shown(), request }, [change], "ann").request?.status).toBe(result);
  },
);

it("should allow 32 KiB only in a note", async () => {
  const { ann, changes, shown } = await open();
  await disconnect(ann);
  const longest = "a".repeat(32_768);

  expect(() => changes.edit(shown(), longest)).toThrow(RefusedError);
  changes.shareAsNote(shown());
  changes.edit(shown(), longest);

  expect(shown()).toMatchObject({ content: longest, note: { editorId: "ann" } });
  expect(ann.client.send("r1", longest, { note: true }).note).toBe(true);
  expect(() => ann.client.send("r1", `${longest}a`, { note: true })).toThrow(RefusedError);
});
