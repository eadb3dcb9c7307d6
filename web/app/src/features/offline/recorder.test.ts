import { Chat } from "@kodama/chat";
import { member, message, room, SELF } from "@kodama/chat/testing";
import { KodamaApi, type Self, type Welcome } from "@kodama/client";
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { currentLease, purgeOfflineCopy } from "../../browser/offlineLease";
import { readCopy } from "./database";
import { Recorder } from "./recorder";

const SECRET = message(1, { content: "secret" });
const TIMELINE = {
  roomId: "r1",
  messages: [SECRET],
  rev: 2,
  expiredSeq: 0,
  hasBefore: false,
  hasAfter: false,
};

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  vi.stubGlobal("indexedDB", new IDBFactory());
});

async function openTab() {
  const user = member(SELF);
  const chat = new Chat({ api: new KodamaApi({}), user } as never, user);
  const recorder = new Recorder(chat);
  const timelines = await recorder.start();
  onTestFinished(() => {
    recorder.close();
    chat.close();
  });
  const connect = (position = {}, self: Partial<Self> = {}) => {
    const rooms: Welcome["rooms"] = [
      { roomId: "r1", lastSeq: 1, lastRev: 2, readSeq: 0, ...position },
    ];
    recorder.connected({ rooms } as Welcome, chat.store.getState().self);
    chat.store.setState({ self: { ...user, ...self } });
  };
  return { chat, recorder, timelines, connect };
}

/** Runs the pending writes, and returns the copy. */
function flushed() {
  vi.advanceTimersByTime(2_200);
  return readCopy(currentLease() ?? "");
}

async function tabWithCopy() {
  const tab = await openTab();
  tab.connect();
  tab.chat.rooms.restore([room({ lastSeq: 1, lastMessage: SECRET })]);
  tab.chat.saved.list.change(() => [SECRET]);
  tab.recorder.timelineChanged("r1", TIMELINE);
  await flushed();
  return tab;
}

test("a new tab starts with the stored rooms, lists and timelines", async () => {
  await tabWithCopy();
  const { chat, timelines } = await openTab();
  expect(timelines).toEqual([TIMELINE]);
  expect(chat.saved.list.items).toEqual([SECRET]);
  expect(chat.store.getState().rooms.get("r1")?.lastMessage).toEqual(SECRET);
});

test("writes a burst of changes once", async () => {
  const { recorder } = await tabWithCopy();
  const open = vi.spyOn(indexedDB, "open");
  for (let rev = 3; rev <= 100; rev++) {
    recorder.timelineChanged("r1", { ...TIMELINE, rev });
    vi.advanceTimersByTime(10);
  }
  vi.advanceTimersByTime(5_000);
  expect(open).toHaveBeenCalledOnce();
  expect((await flushed())?.timelines[0]?.rev).toBe(100);
});

test("drops the list items of a room that changed meanwhile, until they are refetched", async () => {
  const { chat, connect } = await tabWithCopy();
  connect({ lastRev: 3 });
  expect((await flushed())?.state.saved).toEqual([]);
  chat.saved.list.change(() => [{ ...SECRET }]);
  expect((await flushed())?.state.saved).toEqual([SECRET]);
});

test.each([{ lastSeq: 0 }, { lastRev: 1 }])("a restore to %j purges the copy", async (position) => {
  const outdated = await tabWithCopy();
  (await openTab()).connect(position);
  outdated.recorder.timelineChanged("r1", TIMELINE);
  expect(JSON.stringify(await flushed())).not.toContain("secret");
});

test("stores nothing while the team has turned storage off", async () => {
  const { recorder, connect } = await tabWithCopy();
  connect({}, { offlineStorage: false });
  recorder.timelineChanged("r1", TIMELINE);
  expect(await flushed()).toBeUndefined();
  connect();
  expect((await flushed())?.timelines).toEqual([TIMELINE]);
});

test("a pending write does not undo the purge of another tab", async () => {
  const { recorder } = await tabWithCopy();
  recorder.timelineChanged("r1", TIMELINE);
  purgeOfflineCopy();
  expect(await flushed()).toBeUndefined();
});
