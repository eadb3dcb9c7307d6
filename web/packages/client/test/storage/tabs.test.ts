import { IDBFactory } from "fake-indexeddb";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  type ClientOptions,
  Database,
  IndexedDbOutboxStore,
  LocalLocks,
  type OutboxStore,
  type StoredEntry,
} from "../../src/index.js";
import { elapse } from "../fake/clock.js";
import { FAST, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
});

afterEach(() => {
  Reflect.deleteProperty(globalThis, "window");
});

const contents = () => server.messages("r1").map((message) => message.content);

/** The tabs of one browser share its database and its locks. */
function browser(wrap: (store: OutboxStore) => OutboxStore = (store) => store) {
  const factory = new IDBFactory();
  const locks = new LocalLocks();
  const store = () => wrap(new IndexedDbOutboxStore(new Database(factory), "ann"));
  return {
    store: store(),
    tab: (deviceId?: string, options: Partial<ClientOptions> = {}) =>
      new TestClient(server, "ann", { outbox: store(), locks, deviceId, ...options }),
  };
}

/** Stubs a tab's `sessionStorage`. A duplicated tab gets a copy. */
function tabStorage(items: Record<string, string> = {}): Record<string, string> {
  const sessionStorage = {
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => {
      items[key] = value;
    },
  };
  Object.assign(globalThis, { window: { sessionStorage } });
  return items;
}

describe("a tab", () => {
  it("should send unsent messages in order after a reload", async () => {
    server.faults.refuseUpgrade = () => true;
    const here = browser();
    const before = here.tab("tab-1");
    for (const text of ["a", "b", "c"]) {
      before.client.send("r1", text);
    }
    await until(async () => expect(await here.store.load("tab-1")).toHaveLength(3));
    before.client.close();
    server.faults.refuseUpgrade = () => false;
    const after = here.tab("tab-1");
    after.client.send("r1", "d");
    await until(() => expect(contents()).toEqual(["a", "b", "c", "d"]));
    await until(async () => {
      expect(after.client.outbox.get()).toEqual([]);
      expect(await here.store.load("tab-1")).toEqual([]);
    });
  });

  it("should neither lose nor duplicate messages when reloaded while sending", async () => {
    const here = browser();
    const before = await here.tab("tab-1").online();
    // The server stores the message, but the tab receives no ack.
    server.faults.incoming = (frame) => (frame.type === "send" ? "mute" : "take");
    before.client.send("r1", "a");
    before.client.send("r1", "b");
    await until(() => expect(contents()).toEqual(["a"]));
    before.client.close();
    server.faults.incoming = () => "take";
    const after = here.tab("tab-1");
    await until(() => expect(contents()).toEqual(["a", "b"]));
    // The first message was confirmed before this page loaded, so the client stops waiting for it.
    await until(async () => {
      expect(after.client.outbox.get()).toEqual([]);
      expect(await here.store.load("tab-1")).toEqual([]);
    });
  });

  it("should restore rejected messages after a reload", async () => {
    const here = browser();
    server.faults.incoming = (frame) => (frame.type === "send" ? { error: "bad_request" } : "take");
    const before = await here.tab("tab-1").online();
    const { clientId } = before.client.send("r1", "a");
    await expect(before.client.acked(clientId)).rejects.toThrow();
    await until(async () =>
      expect(await here.store.load("tab-1")).toMatchObject([{ refusal: { code: "bad_request" } }]),
    );
    before.client.close();
    server.faults.incoming = () => "take";
    const after = await here.tab("tab-1").online();
    expect(after.client.outbox.get()).toMatchObject([{ clientId, state: "refused" }]);
    expect(contents()).toEqual([]);
    after.client.retry(clientId);
    await until(() => expect(contents()).toEqual(["a"]));
  });

  it("should adopt the unsent messages of a closed tab", async () => {
    const here = browser();
    server.faults.refuseUpgrade = () => true;
    const closing = here.tab("tab-1");
    const staying = here.tab("tab-2");
    for (const text of ["a", "b", "c"]) {
      closing.client.send("r1", text);
    }
    await until(async () => expect(await here.store.load("tab-1")).toHaveLength(3));
    closing.client.close();
    await until(() => expect(staying.client.outbox.get()).toHaveLength(3));
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(contents()).toEqual(["a", "b", "c"]));
    await until(async () => expect(await here.store.owners()).toEqual([]));
  });

  it("should not adopt the messages of an open tab", async () => {
    const here = browser();
    server.faults.refuseUpgrade = () => true;
    const [one, two] = [here.tab("tab-1"), here.tab("tab-2")];
    one.client.send("r1", "a");
    await until(async () => expect(await here.store.owners()).toEqual(["tab-1"]));
    await elapse(4 * FAST.adoptEveryMs);
    expect(two.client.outbox.get()).toEqual([]);
    expect(await here.store.owners()).toEqual(["tab-1"]);
  });

  it("should not claim the device id of another open tab", async () => {
    const here = browser();
    await here.tab("tab-1").online();
    const other = here.tab("tab-1");
    await until(() =>
      expect(other.client.connection.get()).toEqual({ status: "stopped", reason: "replaced" }),
    );
    expect(server.history).toHaveLength(1);
  });

  it("should keep its device id across reloads, and get a new one when duplicated", async () => {
    const here = browser();
    const items = tabStorage();
    const first = await here.tab().online();
    const device = server.only.deviceId;
    expect(device).toMatch(/^web-[0-9a-f-]{36}$/);
    first.client.close();
    await until(() => expect(server.connections.size).toBe(0));
    await here.tab().online();
    expect(server.only.deviceId).toBe(device);
    tabStorage({ ...items });
    await here.tab().online();
    const devices = [...server.connections].map((connection) => connection.deviceId);
    expect(new Set(devices).size).toBe(2);
    expect(devices).toContain(device);
  });

  it("should persist a message before sending it", async () => {
    let keep = () => {};
    const here = browser((store) => {
      const put = store.put.bind(store);
      const kept = new Promise<void>((resolve) => {
        keep = resolve;
      });
      return Object.assign(store, {
        put: (entry: StoredEntry) => kept.then(() => put(entry)),
      });
    });
    const timing = { ...FAST, storeWaitMs: 60_000 };
    const ann = await here.tab("tab-1", { timing }).online();
    ann.client.send("r1", "a");
    server.closeAll(1012);
    await until(() => expect(server.history).toHaveLength(2));
    await ann.online();
    await elapse(50);
    expect(server.history.flatMap((connection) => connection.of("send"))).toEqual([]);
    keep();
    await until(() => expect(contents()).toEqual(["a"]));
  });

  it("should still send if the store fails or hangs", async () => {
    const failing = browser((store) =>
      Object.assign(store, { put: () => Promise.reject(new Error("disk full")) }),
    );
    const ann = await failing.tab("tab-1").online();
    ann.client.send("r1", "a");
    await until(() => expect(contents()).toEqual(["a"]));
    expect(ann.errors[0]?.message).toBe("cannot write outbox");
    ann.client.close();
    const hanging = browser((store) =>
      Object.assign(store, { put: () => new Promise<void>(() => {}) }),
    );
    const stuck = await hanging.tab("tab-1").online();
    stuck.client.send("r1", "b");
    await until(() => expect(contents()).toEqual(["a", "b"]));
  });

  it("should delete all stored data on forget", async () => {
    const here = browser();
    server.faults.refuseUpgrade = () => true;
    const ann = here.tab("tab-1");
    ann.client.send("r1", "secret");
    await until(async () => expect(await here.store.owners()).toEqual(["tab-1"]));
    await ann.client.forget();
    expect(await here.store.owners()).toEqual([]);
    expect(ann.status).toBe("stopped");
  });
});
