import { IDBFactory } from "fake-indexeddb";
import { afterEach, describe, expect, it } from "vitest";
import { FakeLockManager } from "../../../../testing/lock-manager.js";
import {
  Database,
  IndexedDbOutboxStore,
  LeaseLocks,
  LocalLocks,
  type Locks,
  MemoryOutboxStore,
  type OutboxStore,
  type StoredEntry,
  WebLocks,
} from "../../src/index.js";
import { elapse } from "../fake/clock.js";
import { until } from "../fake/harness.js";

/** Each call simulates another tab. */
const lockers: Record<string, () => () => Locks> = {
  LocalLocks: () => {
    const locks = new LocalLocks();
    return () => locks;
  },
  WebLocks: () => {
    const manager = new FakeLockManager();
    return () => new WebLocks(manager as unknown as LockManager);
  },
  LeaseLocks: () => {
    const factory = new IDBFactory();
    return () => new LeaseLocks(new Database(factory));
  },
};

describe.each(Object.entries(lockers))("%s", (_, make) => {
  it("should run one task at a time per lock name", async () => {
    const tab = make();
    let running = 0;
    let most = 0;
    const task = async () => {
      most = Math.max(most, ++running);
      await elapse(5);
      running--;
      return "done";
    };
    const tasks = [tab(), tab(), tab()].map((locks) => locks.hold("a", task));
    expect(await Promise.all(tasks)).toEqual(["done", "done", "done"]);
    expect(most).toBe(1);
  });

  it("should release the lock after a task fails", async () => {
    const tab = make();
    const failing = tab().hold("a", () => Promise.reject(new Error("no")));
    await expect(failing).rejects.toThrow("no");
    expect(await tab().hold("a", async () => 1)).toBe(1);
  });

  it("should have a single holder until the lock is released", async () => {
    const tab = make();
    const release = await tab().take("a", 0);
    expect(release).toBeDefined();
    expect(await tab().take("a", 0)).toBeUndefined();
    expect(await tab().take("a", 30)).toBeUndefined();
    const other = await tab().take("b", 0);
    const waiting = tab().take("a", 2_000);
    release?.();
    const next = await waiting;
    expect(next).toBeDefined();
    // A second release must not free the next holder's lock.
    release?.();
    expect(await tab().take("a", 0)).toBeUndefined();
    next?.();
    other?.();
  });
});

describe("LeaseLocks", () => {
  it("should expire after the holder crashes", async () => {
    const factory = new IDBFactory();
    const database = new Database(factory);
    await database.run("leases", "readwrite", async (store) => {
      store.put({ holder: "a tab that crashed", untilMs: Date.now() + 150 }, "a");
    });
    const locks = new LeaseLocks(database);
    expect(await locks.take("a", 0)).toBeUndefined();
    const release = await locks.take("a", 2_000);
    expect(release).toBeDefined();
    release?.();
  });
});

describe("LeaseLocks in a page", () => {
  afterEach(() => {
    for (const name of ["localStorage", "addEventListener", "removeEventListener"]) {
      Reflect.deleteProperty(globalThis, name);
    }
  });

  it("should be released immediately on page unload, and leave no data", async () => {
    const notes = new Map<string, string>();
    const page = new EventTarget();
    Object.assign(globalThis, {
      localStorage: {
        getItem: (key: string) => notes.get(key) ?? null,
        setItem: (key: string, value: string) => notes.set(key, value),
        removeItem: (key: string) => notes.delete(key),
      },
      addEventListener: page.addEventListener.bind(page),
      removeEventListener: page.removeEventListener.bind(page),
    });
    const database = new Database(new IDBFactory());
    const left = await new LeaseLocks(database).take("a", 0);
    const unused = await new LeaseLocks(database).take("b", 0);
    const hide = (persisted: boolean) =>
      page.dispatchEvent(Object.assign(new Event("pagehide"), { persisted }));
    hide(true);
    expect(await new LeaseLocks(database).take("a", 0)).toBeUndefined();
    hide(false);
    expect(notes.size).toBe(2);
    const release = await new LeaseLocks(database).take("a", 0);
    expect(release).toBeDefined();
    await until(async () => {
      expect(notes.size).toBe(0);
      const names = await database.run("leases", "readonly", async (store) => {
        const request = store.getAllKeys();
        return new Promise((resolve) => {
          request.onsuccess = () => resolve(request.result);
        });
      });
      expect(names).toEqual(["a"]);
    });
    // The page has unloaded, so its timers stop.
    left?.();
    unused?.();
    expect(await new LeaseLocks(database).take("a", 0)).toBeUndefined();
    release?.();
  });
});

const entry = (clientId: string, owner: string, order: number): StoredEntry => ({
  clientId,
  roomId: "r1",
  content: `content of ${clientId}`,
  messageType: "text",
  createdAtMs: 1,
  owner,
  order,
});

const stores: Record<string, () => (userId: string) => OutboxStore> = {
  MemoryOutboxStore: () => {
    const stores = new Map<string, OutboxStore>();
    return (userId) => {
      const store = stores.get(userId) ?? new MemoryOutboxStore();
      stores.set(userId, store);
      return store;
    };
  },
  IndexedDbOutboxStore: () => {
    const factory = new IDBFactory();
    return (userId) => new IndexedDbOutboxStore(new Database(factory), userId);
  },
};

describe.each(Object.entries(stores))("%s", (_, make) => {
  it("should keep each owner's entries in order", async () => {
    const open = make();
    const store = open("ann");
    for (const [id, owner, order] of [
      ["c3", "tab-1", 30],
      ["c1", "tab-1", 1],
      ["c2", "tab-1", 4],
      ["other", "tab-2", 2],
    ] as const) {
      await store.put(entry(id, owner, order));
    }
    const ids = async (owner: string) => (await open("ann").load(owner)).map((e) => e.clientId);
    expect(await ids("tab-1")).toEqual(["c1", "c2", "c3"]);
    expect((await store.load("tab-1"))[0]).toMatchObject(entry("c1", "tab-1", 1));
    expect([...(await store.owners())].sort()).toEqual(["tab-1", "tab-2"]);
    await store.remove("c2");
    await store.remove("unknown");
    expect(await ids("tab-1")).toEqual(["c1", "c3"]);
    await store.put({ ...entry("c1", "tab-1", 99), content: "later" });
    expect(await ids("tab-1")).toEqual(["c3", "c1"]);
  });

  it("should transfer entries from one owner to another", async () => {
    const store = make()("ann");
    await store.put(entry("mine", "tab-1", 7));
    await store.put(entry("a", "tab-2", 1));
    await store.put({
      ...entry("b", "tab-2", 2),
      refusal: { code: "bad_request", message: "no" },
    });
    const adopted = await store.adopt("tab-2", "tab-1", 8);
    expect(adopted.map((e) => [e.clientId, e.order])).toEqual([
      ["a", 8],
      ["b", 9],
    ]);
    const all = await store.load("tab-1");
    expect(all.map((e) => e.clientId)).toEqual(["mine", "a", "b"]);
    expect(all[2]?.refusal).toEqual({ code: "bad_request", message: "no" });
    expect(await store.load("tab-2")).toEqual([]);
  });

  it("should isolate users and clear only one", async () => {
    const open = make();
    await open("ann").put(entry("a", "tab", 1));
    await open("bob").put(entry("b", "tab", 1));
    await open("ann").clear();
    expect(await open("ann").owners()).toEqual([]);
    expect((await open("bob").load("tab")).map((e) => e.clientId)).toEqual(["b"]);
  });
});

describe("Database", () => {
  it("should reopen after the browser closes it", async () => {
    const factory = new IDBFactory();
    const database = new Database(factory);
    const store = new IndexedDbOutboxStore(database, "ann");
    await store.put(entry("a", "tab", 1));
    // Another page deletes or upgrades the database, so every open connection must close.
    await new Promise((resolve) => {
      factory.deleteDatabase("kodama").onsuccess = resolve;
    });
    await store.put(entry("b", "tab", 1));
    expect((await store.load("tab")).map((e) => e.clientId)).toEqual(["b"]);
  });

  it("should reopen after a close without an event", async () => {
    const factory = new IDBFactory();
    const opened: IDBDatabase[] = [];
    const open = factory.open.bind(factory);
    factory.open = (name, version) => {
      const request = open(name, version);
      request.addEventListener("success", () => opened.push(request.result));
      return request;
    };
    const store = new IndexedDbOutboxStore(new Database(factory), "ann");
    await store.put(entry("a", "tab", 1));
    opened[0]?.close();
    await store.put(entry("b", "tab", 2));
    expect(await store.load("tab")).toHaveLength(2);
  });

  it("should report when IndexedDB is unavailable", async () => {
    const factory = {
      open: () => {
        throw new Error("not in a private window");
      },
    };
    expect(await new Database(factory as unknown as IDBFactory).isAvailable()).toBe(false);
    expect(await new Database(new IDBFactory()).isAvailable()).toBe(true);
  });
});
