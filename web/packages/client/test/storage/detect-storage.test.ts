import { IDBFactory } from "fake-indexeddb";
import { afterEach, expect, it, vi } from "vitest";
import { FakeLockManager } from "../../../../testing/lock-manager.js";
import {
  IndexedDbTokenStore,
  LeaseLocks,
  LocalLocks,
  MemoryTokenStore,
  Session,
  WebLocks,
} from "../../src/index.js";
import { detectStorage } from "../../src/storage/detect-storage.js";
import { atEnd, startServer } from "../fake/harness.js";

afterEach(() => vi.unstubAllGlobals());

const refused = () => new DOMException("The user has blocked cookies", "SecurityError");
const refusingLocks = { request: () => Promise.reject(refused()) };
const refusingDatabases = {
  open: () => {
    throw refused();
  },
};

/** Stubs the browser's storage APIs. `undefined` means that the API is not supported. */
function browser(locks: object | undefined, indexedDB: object | undefined): void {
  vi.stubGlobal("navigator", { locks });
  vi.stubGlobal("indexedDB", indexedDB);
}

it.each([
  ["everything", new FakeLockManager(), new IDBFactory(), IndexedDbTokenStore, WebLocks],
  ["no locks", undefined, new IDBFactory(), IndexedDbTokenStore, LeaseLocks],
  ["refused locks", refusingLocks, new IDBFactory(), IndexedDbTokenStore, LeaseLocks],
  ["refused databases", new FakeLockManager(), refusingDatabases, MemoryTokenStore, WebLocks],
  ["everything refused", refusingLocks, refusingDatabases, MemoryTokenStore, LocalLocks],
  ["nothing", undefined, undefined, MemoryTokenStore, LocalLocks],
])(
  "should select the available storage in a browser with %s",
  async (_, locks, databases, tokens, expectedLocks) => {
    browser(locks, databases);
    const storage = await detectStorage();
    expect(storage.tokens).toBeInstanceOf(tokens);
    expect(storage.locks).toBeInstanceOf(expectedLocks);
  },
);

it("should sign in if the browser blocks all storage", async () => {
  const server = await startServer();
  browser(refusingLocks, refusingDatabases);
  const session = new Session({ baseUrl: server.baseUrl });
  atEnd(() => session.close());
  expect(await session.restore()).toBeUndefined();
  await session.login({ username: "ann", password: "correct horse" });
  server.accounts.expireAll();
  expect(await session.api.me()).toMatchObject({ userId: "ann" });
});
