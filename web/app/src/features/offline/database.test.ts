import { member, message, OTHER, room, SELF } from "@kodama/chat/testing";
import { type Message, promisifyRequest, type TimelineSnapshot } from "@kodama/client";
import { IDBFactory, IDBObjectStore } from "fake-indexeddb";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import {
  currentLease,
  OFFLINE_DATABASE,
  purgeOfflineCopy,
  takeLease,
} from "../../browser/offlineLease";
import { readCopy, writeCopy } from "./database";
import type { Batch, RoomMark } from "./rules";
import { messagesIn, type StoredState } from "./storedState";

const SECRET = message(1, {
  content: "secret",
  blocks: [{ type: "header", text: { text: "secret" } }],
});
const DELETED = message(1, { content: "", messageType: "deleted", rev: 1 });
let lease: string;

beforeEach(() => {
  vi.useFakeTimers({
    toFake: ["Date", "setTimeout", "clearTimeout"],
    now: new Date(SECRET.timestamp),
  });
  vi.stubGlobal("indexedDB", new IDBFactory());
  lease = takeLease(SELF) as string;
});
afterEach(() => void vi.useRealTimers());

function timeline(messages: readonly Message[], rev = 0, roomId = "r1"): TimelineSnapshot {
  return { roomId, messages, rev, expiredSeq: 0, hasBefore: false, hasAfter: false };
}

/** Returns the batch of a tab that has one message in every place. */
function batch(
  shown = SECRET,
  mark: Partial<RoomMark> = {},
  state: Partial<StoredState> = {},
): Batch {
  const { rev = 0 } = shown;
  return {
    state: {
      rooms: [room({ lastMessage: shown })],
      users: [member(OTHER), member("unrelated")],
      blocked: new Set(),
      groupMembers: new Map(),
      mentions: [shown],
      threads: [{ message: shown, unread: 0, readSeq: 0 }],
      saved: [shown],
      quotes: [shown],
      retentionDays: 0,
      ...state,
    },
    marks: new Map([["r1", { rev, isMember: true, atMs: 1, ...mark }]]),
    timelines: new Map([["r1", timeline([shown], rev)]]),
  };
}

async function withRecords<T>(use: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  const database = await promisifyRequest(indexedDB.open(OFFLINE_DATABASE));
  const request = use(database.transaction("records", "readwrite").objectStore("records"));
  database.close();
  return promisifyRequest(request);
}

const storedText = async () => JSON.stringify(await withRecords((store) => store.getAll()));

test("stores the lists, the last 100 messages, and only the profiles that they name", async () => {
  const messages = Array.from({ length: 130 }, (_, i) => message(i + 1));
  await writeCopy(lease, { ...batch(), timelines: new Map([["r1", timeline(messages)]]) });
  const copy = await readCopy(lease);
  expect(copy?.timelines).toEqual([{ ...timeline(messages.slice(30)), hasBefore: true }]);
  expect(copy && messagesIn(copy.state)).toEqual(Array(5).fill(SECRET));
  expect(copy?.state.users).toEqual([member(OTHER)]);
});

test("keeps the 50 most recently opened timelines", async () => {
  const ids = Array.from({ length: 51 }, (_, i) => `room-${i}`);
  const base = batch(SECRET, {}, { rooms: ids.map((roomId) => room({ roomId })) });
  const open = (roomIds: string[], atMs: number) =>
    writeCopy(lease, {
      ...base,
      timelines: new Map(roomIds.map((id) => [id, timeline([], 0, id)])),
      openedAtMs: new Map(roomIds.map((id, i) => [id, atMs + i])),
    });
  await open(ids.slice(0, 50), 1);
  await open(["room-0", "room-50"], 100);
  const kept = (await readCopy(lease))?.timelines.map(({ roomId }) => roomId);
  expect(kept).toEqual([...ids.slice(2, 50), "room-0", "room-50"]);
  expect(await withRecords((store) => store.count("room-1"))).toBe(0);
});

test.each([
  ["a deletion", batch(DELETED)],
  ["an edit", batch(message(1, { content: "edited", rev: 1 }))],
  [
    "a deletion in another tab's room",
    { ...batch(SECRET, { rev: 1 }), timelines: new Map(), changes: [DELETED] },
  ],
  ["a removal from the room", batch(SECRET, { isMember: false, atMs: 2 })],
])("%s removes the text, and an outdated tab does not restore it", async (_, purging) => {
  await writeCopy(lease, batch());
  expect(await storedText()).toContain("secret");
  await writeCopy(lease, purging);
  expect(await storedText()).not.toContain("secret");
  await writeCopy(lease, batch());
  expect(await storedText()).not.toContain("secret");
});

test("stores a room again after the user has rejoined it", async () => {
  await writeCopy(lease, batch(SECRET, { isMember: false, atMs: 2 }));
  await writeCopy(lease, batch(SECRET, { atMs: 3 }));
  expect((await readCopy(lease))?.timelines).toHaveLength(1);
});

test.each([
  [1, {}, false],
  [3, {}, true],
  [0, { retentionDays: 1 }, false],
  [1, { retentionDays: 0 }, true],
])(
  "with a retention of %i days and %j, a message survives two days: %s",
  async (retentionDays, own, survives) => {
    const rooms = [room({ lastMessage: SECRET, ...own })];
    await writeCopy(lease, batch(SECRET, {}, { retentionDays, rooms }));
    vi.advanceTimersByTime(2 * 86_400_000);
    expect(JSON.stringify(await readCopy(lease)).includes("secret")).toBe(survives);
    expect((await storedText()).includes("secret")).toBe(survives);
  },
);

test("discards writes that began before a purge or follow it, also under a new lease", async () => {
  const inFlight = writeCopy(lease, batch());
  purgeOfflineCopy();
  takeLease(SELF);
  await Promise.all([inFlight, writeCopy(lease, batch())]);
  expect(await storedText()).toBe("[]");
});

test("gives another user neither the lease nor a copy that was left behind", async () => {
  await writeCopy(lease, batch());
  expect(takeLease(OTHER)).toBeUndefined();
  localStorage.clear();
  expect(await readCopy(takeLease(OTHER) as string)).toBeUndefined();
  expect(await storedText()).toBe("[]");
});

test.each([
  ["another format", "catalog", { format: 0 }],
  ["a corrupt catalog", "catalog", { catalog: { state: 7 } }],
  ["a corrupt timeline", "r1", { messages: [7] }],
])("replaces %s", async (_, key, change) => {
  await writeCopy(lease, batch());
  const record = await withRecords((store) => store.get(key));
  await withRecords((store) => store.put({ ...record, ...change }, key));
  expect(await readCopy(lease)).toBeUndefined();
  expect(await writeCopy(takeLease(SELF) as string, batch())).toBeDefined();
});

test("purges the copy if full storage rejects a deletion", async () => {
  await writeCopy(lease, batch());
  vi.spyOn(IDBObjectStore.prototype, "put").mockImplementation(() => {
    throw new DOMException("full", "QuotaExceededError");
  });
  expect(await writeCopy(lease, batch(DELETED))).toBeUndefined();
  expect(currentLease()).toBeNull();
  await readCopy(lease);
  expect(await storedText()).toBe("[]");
});

test.each([
  ["is blocked", undefined],
  ["hangs", { open: () => ({}) }],
])("reads nothing if storage %s", async (_, factory) => {
  vi.stubGlobal("indexedDB", factory);
  const reading = readCopy(lease);
  await vi.runAllTimersAsync();
  expect(await reading).toBeUndefined();
});
