import { draftsOf } from "@kodama/chat/drafts";
import { entry, member, message, OTHER, room, SELF } from "@kodama/chat/testing";
import type { FollowedThread, KodamaEvents, Room } from "@kodama/client";
import { KodamaError, ProblemError, RefusedError, type User } from "@kodama/client";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { until } from "../../../testing/until";

/** A fake SDK. Tests emit its events and stub its responses. */
const fake = vi.hoisted(() => {
  const listeners = new Map<string, Set<(value: never) => void>>();
  return {
    listeners,
    api: {
      rooms: vi.fn(),
      room: vi.fn(),
      members: vi.fn(),
      me: vi.fn(),
      myState: async () => ({}),
      profileChanges: async () => ({ users: [] }),
      leave: vi.fn(),
      groups: { mine: async () => [] },
      moderation: { blockedUsers: vi.fn(async (): Promise<User[]> => []) },
      markMentionsRead: vi.fn(),
      threads: {
        list: vi.fn(async () => ({ threads: [] as FollowedThread[] })),
        markRead: vi.fn(),
      },
    },
    watchPresence: vi.fn(),
    focus: vi.fn(),
    read: vi.fn(),
    forget: vi.fn(async () => undefined),
    timeline: vi.fn((roomId: string, from?: number) => ({
      roomId,
      from,
      subscribe: vi.fn(),
      close: vi.fn(),
    })),
  };
});

vi.mock("@kodama/client", async (original) => ({
  ...(await original<typeof import("@kodama/client")>()),
  TimelineCache: class {
    open = fake.timeline;
    message() {}
  },
  KodamaClient: class {
    api = fake.api;
    userId = "u-self";
    connection = { get: () => ({ status: "online" }), subscribe: () => () => undefined };
    outbox = { get: () => [], subscribe: () => () => undefined };
    calls = { subscribe: () => () => undefined };
    watchPresence = fake.watchPresence;
    watchProfiles() {}
    focus = fake.focus;
    read = fake.read;
    forget = fake.forget;
    changes = {
      flush: async () => undefined,
      pending: { get: () => [], subscribe: () => () => undefined },
    };
    on(event: string, listener: (value: never) => void) {
      const listeners = fake.listeners.get(event) ?? new Set();
      fake.listeners.set(event, listeners.add(listener));
      return () => listeners.delete(listener);
    }
    start() {}
    close() {}
  },
}));

const { Chat } = await import("@kodama/chat");
const { PLUGINS } = await import("../app/plugins");

function emit<K extends keyof KodamaEvents>(event: K, value: KodamaEvents[K]): void {
  for (const listener of fake.listeners.get(event) ?? []) {
    listener(value as never);
  }
}

async function open(rooms: readonly Room[]) {
  const self = { userId: SELF, username: "self", displayName: "Self" };
  fake.api.rooms.mockResolvedValue({ rooms });
  fake.api.me.mockResolvedValue({ ...self, admin: true });
  const session = { logout: vi.fn(async () => undefined) };
  const timers: (() => void)[] = [];
  const chat = new Chat(session as never, self, undefined, PLUGINS, {
    schedule: (run) => timers.push(run),
  });
  fake.listeners.clear();
  chat.start();
  await until(() => expect(chat.store.getState().roomsStatus).toBe("ready"));
  const runTimers = () => timers.splice(0).forEach((run) => void run());
  return { chat, session, runTimers, state: () => chat.store.getState() };
}

beforeEach(() => {
  vi.clearAllMocks();
});

describe("Chat", () => {
  it("takes the count of group mentions from the server", async () => {
    const { state, runTimers } = await open([room()]);
    emit("message", message(1, { groupMentions: [{ from: 0, to: 5, here: true }] }));
    expect(state().rooms.get("r1")?.unreadMentions).toBeUndefined();
    fake.api.room.mockResolvedValue(room({ lastSeq: 1, unreadMentions: 1 }));
    runTimers();
    await until(() => expect(state().rooms.get("r1")?.unreadMentions).toBe(1));
  });

  it("ignores the mentions and the typing of a user who was blocked on another device", async () => {
    const { state } = await open([room()]);
    fake.api.moderation.blockedUsers.mockResolvedValueOnce([member(OTHER)]);
    emit("state", { changed: "blocks" });
    await until(() => expect([...state().blocked]).toEqual([OTHER]));
    emit("message", message(1, { mentions: [{ from: 0, to: 5, userId: SELF }] }));
    emit("typing", { roomId: "r1", userId: OTHER, isTyping: true });
    expect(state().rooms.get("r1")?.unreadMentions).toBeUndefined();
    expect(state().typing.size).toBe(0);
  });

  it("takes the author in a large room from the preceding profile", async () => {
    const { state } = await open([room({ membersCount: 501 })]);
    const typing = { roomId: "r1", userId: "77", isTyping: true };
    emit("typing", typing);
    expect(state().typing.size).toBe(0);

    emit("people", [member("77"), member("78")]);
    emit("message", message(1, { userId: "77" }));
    emit("typing", typing);

    expect([state().users.has("77"), state().users.has("78")]).toEqual([true, false]);
    expect(state().typing.get("r1")).toEqual(["77"]);
  });

  it("starts the slow mode countdown from a rejection or an ack", async () => {
    const { state } = await open([room({ slowModeS: 60 })]);
    vi.spyOn(Date, "now").mockReturnValue(100_000);
    emit(
      "outbox",
      entry({
        state: "refused",
        refusal: { code: "not_allowed", message: "", retryAfterMs: 20_000 },
      }),
    );
    expect(state().lastSentAt.get("r1")).toBe(60_000);
    emit("outbox", entry({ state: "acked" }));
    expect(state().lastSentAt.get("r1")).toBe(100_000);
  });

  it("applies live messages and read markers", async () => {
    const { state } = await open([room({ lastSeq: 1, readSeq: 1, lastMessage: message(1) })]);
    emit("message", message(2));
    emit("message", message(3));
    expect(state().rooms.get("r1")).toMatchObject({ unread: 2, lastMessage: { seq: 3 } });
    emit("read", { roomId: "r1", userId: SELF, seq: 3 });
    expect(state().rooms.get("r1")?.unread).toBe(0);
  });

  it("marks own messages as read on the server", async () => {
    await open([room({ lastSeq: 1, readSeq: 1, lastMessage: message(1) })]);
    const sent = {
      clientId: "c1",
      roomId: "r1",
      content: "hello",
      messageType: "text",
      createdAtMs: 0,
    };
    emit("outbox", { ...sent, state: "acked" });
    expect(fake.read).not.toHaveBeenCalled();
    emit("outbox", { ...sent, state: "confirmed", seq: 2 });
    expect(fake.read).toHaveBeenCalledExactlyOnceWith("r1", 2);
  });

  it("fetches an unknown room when it receives a message", async () => {
    const { state } = await open([]);
    fake.api.room.mockResolvedValue(room({ roomId: "r9", name: "new" }));
    emit("message", message(1, { roomId: "r9" }));
    await until(() => expect(state().rooms.get("r9")?.name).toBe("new"));
  });

  it("searches for rooms that are not loaded yet", async () => {
    const { chat, state } = await open([room()]);
    const { signal } = new AbortController();
    fake.api.rooms.mockClear();
    await chat.rooms.find("tea", signal);
    expect(fake.api.rooms).not.toHaveBeenCalled(); // All rooms are loaded.

    chat.store.setState({ roomsCursor: "more" });
    fake.api.rooms.mockResolvedValue({ rooms: [room({ roomId: "r7", name: "Tea" })] });
    await chat.rooms.find("tea", signal);
    expect(fake.api.rooms).toHaveBeenCalledWith({ query: "tea", limit: 20 }, { signal });
    expect([...state().rooms.keys()]).toEqual(["r1", "r7"]);
    expect(state().roomsCursor).toBe("more");
  });

  it("shows the cached rooms until the server returns the room list", async () => {
    const left = room({ roomId: "r8", name: "left since" });
    const self = { userId: SELF, username: "self", displayName: "Self" };
    const rooms = new Map(
      [left, room({ lastSeq: 9, notificationSettings: { level: "none" } })].map((room) => [
        room.roomId,
        room,
      ]),
    );
    const chat = new Chat({} as never, self);
    chat.rooms.restore([...rooms.values()]);
    expect([...chat.store.getState().rooms.keys()].sort()).toEqual(["r1", "r8"]);
    expect(chat.store.getState()).toMatchObject({ rooms });

    fake.api.rooms.mockResolvedValue({ rooms: [room({ lastSeq: 3 })] });
    await chat.rooms.load();
    const state = chat.store.getState();
    expect([...state.rooms.values()]).toEqual([room({ lastSeq: 3 })]);
    expect(state.storedRooms.size).toBe(0);
    chat.rooms.restore([left]);
    expect(chat.store.getState().rooms.has("r8")).toBe(false);
  });

  it("remembers a missing room until the user is added to it", async () => {
    const { chat, state } = await open([]);
    fake.api.room.mockRejectedValueOnce(new ProblemError(404, "not_found", "", undefined));
    await chat.rooms.loadOne("r9");
    expect(state().missingRooms.has("r9")).toBe(true);
    fake.api.room.mockResolvedValue(room({ roomId: "r9" }));
    emit("room", { roomId: "r9", change: "added" });
    await until(() => expect(state().rooms.has("r9")).toBe(true));
    expect(state().missingRooms.has("r9")).toBe(false);
  });

  it("requests a room and its latest messages in parallel", async () => {
    const { chat } = await open([]);
    fake.api.room.mockResolvedValue(room({ roomId: "r9" }));
    await chat.timelines.preload("r9");
    const early = fake.timeline.mock.results.at(-1)?.value;
    expect(early).toMatchObject({ roomId: "r9" });
    expect(chat.timelines.open("r9")).toBe(early);
    expect(chat.timelines.open("r9")).not.toBe(early);
  });

  it("opens a room at the first unread message even if its end was prefetched", async () => {
    const { chat } = await open([]);
    fake.api.room.mockResolvedValue(room({ roomId: "r9", lastSeq: 9, readSeq: 3, unread: 6 }));
    await chat.timelines.preload("r9");
    const [end, unread] = fake.timeline.mock.results.slice(-2).map(({ value }) => value);
    expect(end?.close).toHaveBeenCalledOnce();
    expect(unread).toMatchObject({ from: 4 });
    expect(chat.timelines.open("r9")).toBe(unread);
  });

  it("coalesces concurrent lookups of the same room", async () => {
    const { chat } = await open([]);
    fake.timeline.mockClear();
    fake.api.room.mockClear();
    fake.api.room.mockResolvedValue(room({ roomId: "r9" }));
    await Promise.all([chat.timelines.preload("r9"), chat.timelines.preload("r9")]);
    expect(fake.timeline).toHaveBeenCalledOnce();
    expect(fake.api.room).toHaveBeenCalledOnce();
  });

  it("retries a lookup if the concurrent one failed", async () => {
    const { chat, state } = await open([]);
    fake.api.room.mockRejectedValueOnce(new TypeError()).mockResolvedValue(room({ roomId: "r9" }));
    await Promise.all([chat.timelines.preload("r9"), chat.timelines.preload("r9")]);
    expect(state().rooms.has("r9")).toBe(true);
  });

  it("closes the prefetched timeline of a room that the user cannot read", async () => {
    const { chat } = await open([]);
    fake.api.room.mockResolvedValue(room({ roomId: "r9", role: null }));
    await chat.timelines.preload("r9");
    expect(fake.timeline.mock.results.at(-1)?.value.close).toHaveBeenCalledOnce();
  });

  it("drops a room and shows a notice when the user is removed", async () => {
    const { state } = await open([room()]);
    emit("room", { roomId: "r1", change: "removed" });
    expect(state().rooms.size).toBe(0);
    expect(state().toast?.text).toContain("general");
  });

  it("advances member read markers and drops members who left", async () => {
    const { chat, state } = await open([room()]);
    fake.api.members.mockResolvedValueOnce({
      members: [member(SELF), member(OTHER), member("u3")],
    });
    await chat.members.load("r1");
    emit("read", { roomId: "r1", userId: OTHER, seq: 4 });
    expect(state().members.get("r1")?.byId.get(OTHER)?.readSeq).toBe(4);
    fake.api.members.mockResolvedValueOnce({ members: [member(SELF), member(OTHER)] });
    await chat.members.load("r1");
    expect([...(state().members.get("r1")?.byId.keys() ?? [])]).toEqual([SELF, OTHER]);
    expect(state().members.get("r1")?.byId.get(OTHER)?.readSeq).toBe(4);
  });

  it("reloads members only once for an unknown sender", async () => {
    const { chat, state } = await open([room()]);
    fake.api.members.mockResolvedValueOnce({ members: [member(SELF), member(OTHER)] });
    await chat.members.load("r1");
    chat.members.show("r1");
    fake.api.room.mockResolvedValue(room({ membersCount: 3 }));
    fake.api.members.mockResolvedValue({ members: [member(SELF), member(OTHER), member("u3")] });
    emit("message", message(2, { userId: "u3" }));
    await until(() => expect(state().members.get("r1")?.byId.has("u3")).toBe(true));
    expect(state().rooms.get("r1")?.membersCount).toBe(3);

    const { calls } = fake.api.members.mock;
    const count = calls.length;
    emit("message", message(3, { userId: "gone" }));
    emit("message", message(4, { userId: "gone" }));
    emit("message", message(5, { userId: "u3" }));
    await until(() => expect(calls).toHaveLength(count + 1));
  });

  it("subscribes to the presence of visible users", async () => {
    const peer = { userId: OTHER, username: "other", displayName: "Other" };
    await open([room({ roomType: "direct", name: null, peer })]);
    expect(fake.watchPresence).toHaveBeenLastCalledWith([OTHER]);
  });

  it("refetches state after a reconnect", async () => {
    const { state } = await open([room()]);
    fake.api.rooms.mockResolvedValue({ rooms: [room({ lastSeq: 7, unread: 7 })] });
    emit("welcome", {
      userId: SELF,
      deviceId: "d",
      sessionId: "s",
      serverId: "x",
      heartbeatMs: 25_000,
      maxContent: 1234,
      rooms: [],
      moreRooms: false,
    });
    expect(state().maxContent).toBe(1234);
    await until(() => expect(state().rooms.get("r1")?.unread).toBe(7));
  });

  it("keeps no members for a room that is deleted while they load", async () => {
    const { chat, state } = await open([room()]);
    const gone = new ProblemError(404, "not_found", "no such room", undefined);
    fake.api.members.mockImplementationOnce(async () => {
      emit("room", { roomId: "r1", change: "deleted" });
      throw gone;
    });
    await chat.members.load("r1");
    expect(state().members.size).toBe(0);
  });

  it("ignores errors about a deleted room and reports other errors", async () => {
    const shown = vi.fn();
    vi.stubGlobal("reportError", shown);
    await open([room()]);
    const refused = (code: string) =>
      new KodamaError(`the server says ${code}`, { cause: new RefusedError(code, "") });
    emit("error", refused("not_member"));
    emit("error", refused("not_found"));
    expect(shown).not.toHaveBeenCalled();
    const others = [refused("bad_request"), new Error("a listener failed")];
    for (const error of others) {
      emit("error", error);
    }
    expect(shown.mock.calls).toEqual(others.map((error) => [error]));
  });

  it("clears drafts on sign-out", async () => {
    const { chat, session } = await open([room()]);
    draftsOf(chat).put("r1", "secret");
    await chat.signOut();
    expect(draftsOf(chat).get("r1")).toBe("");
    expect(fake.forget).toHaveBeenCalled();
    expect(session.logout).toHaveBeenCalled();
  });
});

describe("unread state", () => {
  const mention = { mentions: [{ from: 0, to: 5, userId: SELF }] };
  const sent = { ...entry(), state: "confirmed" } as const;

  it("counts ordinary messages without a request", async () => {
    const { chat, state, runTimers } = await open([room()]);
    emit("message", message(1));
    emit("message", message(2, { userId: SELF }));
    emit("read", { roomId: "r1", userId: SELF, seq: 2 });
    emit("message", message(3));
    chat.reads.room("r1", 3);
    emit("read", { roomId: "r1", userId: SELF, seq: 3 });
    emit("message", message(4, { content: "`@self`" }));
    runTimers();
    expect(state().rooms.get("r1")?.unread).toBe(1);
    expect(state().rooms.get("r1")?.unreadMentions).toBeUndefined();
    expect(fake.api.room).not.toHaveBeenCalled();
  });

  it("does not move the room's marker for a reply, or past messages that were not seen", async () => {
    const { state } = await open([room()]);
    emit("message", message(1, { userId: SELF, threadSeq: 1, inRoom: true }));
    emit("outbox", { ...sent, seq: 1, threadSeq: 1, inRoom: true });
    emit("message", message(2));
    emit("message", message(3, { userId: SELF }));
    emit("outbox", { ...sent, seq: 3 });
    expect(fake.read).not.toHaveBeenCalled();
    expect(state().rooms.get("r1")).toMatchObject({ readSeq: 0, unread: 1 });
  });

  it("discards a response that is older than an event and refetches", async () => {
    const { chat, state, runTimers } = await open([room({ lastSeq: 4, readSeq: 4 })]);
    fake.api.room.mockImplementationOnce(async () => {
      emit("unread", { roomId: "r1", readSeq: 2, unread: 2 });
      return room({ lastSeq: 4, readSeq: 4 });
    });
    await chat.rooms.loadOne("r1");
    expect(state().rooms.get("r1")?.unread).toBe(2);
    fake.api.room.mockResolvedValue(room({ lastSeq: 4, readSeq: 2, unread: 1 }));
    runTimers();
    await until(() => expect(state().rooms.get("r1")?.unread).toBe(1));
  });

  it("loads rooms beyond the first page, and drops one that the user has left", async () => {
    const { chat, state, runTimers } = await open([room(), room({ roomId: "left" })]);
    fake.api.rooms
      .mockResolvedValueOnce({ rooms: [room()], nextCursor: "next" })
      .mockResolvedValueOnce({ rooms: [room({ roomId: "old", unreadMentions: 1 })] });
    fake.api.room.mockRejectedValueOnce(new ProblemError(404, "not_found", "", undefined));
    await chat.rooms.load();
    runTimers();
    await until(() => expect([...state().rooms.keys()]).toEqual(["r1", "old"]));
  });

  it("sends the reads of an earlier page, also for a thread that is not listed", async () => {
    const unread = room({ lastSeq: 9, unread: 2, unreadMentions: 1, mentions: [{ seq: 2 }] });
    const earlier = await open([unread]);
    earlier.chat.reads.room("r1", 9);
    earlier.chat.reads.thread("r1", 1, 5);
    earlier.chat.reads.mention(message(2, mention));
    fake.read.mockClear();

    const { state, runTimers } = await open([unread]);
    expect(state().rooms.get("r1")).toMatchObject({ readSeq: 9, unread: 0, unreadMentions: 0 });
    expect(fake.read).toHaveBeenCalledExactlyOnceWith("r1", 9);
    fake.api.threads.markRead.mockResolvedValue(undefined);
    fake.api.markMentionsRead.mockRejectedValueOnce(new TypeError()).mockResolvedValue(undefined);
    await until(() => {
      runTimers();
      expect(fake.api.markMentionsRead).toHaveBeenCalledTimes(2);
    });
    expect(fake.api.markMentionsRead).toHaveBeenLastCalledWith("r1", { seqs: [2] });
    expect(fake.api.threads.markRead).toHaveBeenCalledExactlyOnceWith("r1", 1, 5);
  });

  it("does not report a mention as seen after it was marked unread", async () => {
    const { chat, runTimers } = await open([room()]);
    emit("message", message(1, mention));
    chat.reads.mention(message(1, mention));
    emit("unread", { roomId: "r1", readSeq: 0, unread: 1 });
    chat.reads.mention(message(1, mention));
    runTimers();
    expect(fake.api.markMentionsRead).not.toHaveBeenCalled();
  });
});

describe("the shown room", () => {
  it("is focused with one frame for each switch", async () => {
    const { chat } = await open([room(), room({ roomId: "r2" })]);
    chat.show("r1")();
    const hide = chat.show("r2");
    await Promise.resolve();
    hide();
    await until(() => expect(fake.focus.mock.calls.flat()).toEqual([["r1"], ["r2"], []]));
  });

  it("stays focused while another room is shown and hidden", async () => {
    const { chat } = await open([room(), room({ roomId: "r2" })]);
    chat.show("r1");
    chat.show("r2")();
    await until(() => expect(fake.focus.mock.calls.flat()).toEqual([["r1"], ["r1", "r2"], ["r1"]]));
  });

  it("watches the members of a large room only while they are listed", async () => {
    const { chat, state } = await open([room({ membersCount: 100 })]);
    chat.members.accept("r1", { members: Array.from({ length: 100 }, (_, n) => member(`u${n}`)) });
    expect(fake.watchPresence).not.toHaveBeenCalled();
    chat.store.setState({ listedRoomId: "r1" });
    expect(fake.watchPresence.mock.lastCall?.[0]).toHaveLength(100);
    emit("presence", { userId: "u1", status: "online", lastSeen: null });
    emit("presence", { userId: "u2", status: "online", lastSeen: null });
    expect(state().presence.size).toBe(0); // A burst is applied in one update.
    await vi.waitFor(() => expect(state().presence.size).toBe(2));
    chat.store.setState({ listedRoomId: undefined });
    expect(fake.watchPresence).toHaveBeenLastCalledWith([]);
    expect(state().presence.size).toBe(0);
  });
});
