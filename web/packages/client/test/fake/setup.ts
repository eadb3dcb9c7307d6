import { IDBKeyRange } from "fake-indexeddb";
import { afterEach, beforeEach, vi } from "vitest";
import { Random } from "../../../../testing/random.js";
import { simulateTime } from "./clock.js";
import { cleanUp } from "./harness.js";
import { FakeServer } from "./server.js";

// Browsers define this global. Each test creates a separate `indexedDB` per simulated browser.
globalThis.IDBKeyRange = IDBKeyRange;

// The first `fetch` compiles its HTTP parser on another thread, which the clock cannot observe.
const warmUp = await FakeServer.start();
await (await fetch(warmUp.baseUrl)).text();
await warmUp.stop();

let restoreTime: () => Promise<void>;

beforeEach(() => {
  restoreTime = simulateTime();
  // Backoff jitter is the same in every run.
  vi.spyOn(Math, "random").mockImplementation(new Random(1).next);
});

afterEach(async () => {
  try {
    await cleanUp();
  } finally {
    await restoreTime();
    vi.restoreAllMocks();
  }
});
