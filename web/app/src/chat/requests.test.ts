import { NO_MEMBERS, ReadCounter } from "@kodama/chat";
import { joined, member, message, OTHER, room, SELF } from "@kodama/chat/testing";
import { type FollowedThread, ProblemError } from "@kodama/client";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { FakeServer } from "../../test/fake-server";

const RECONNECT = [
  "/profile-changes?cursor=c",
  "/rooms",
  "/users/me/state?include=blocks,drafts,groups,mentions,model,notifications,requests,saved,scheduled,self,sidebar,threads",
];
const MEMBERS_AND_EVENTS = "/rooms/r1/messages?limit=1&include=members,events";
const PIN = message(1, { rev: 1, pinnedAt: "2026-01-16T00:00:00.000Z" });

let server: FakeServer;
let hide: (() => void) | undefined;

beforeEach(() => {
  server = new FakeServer();
  hide = undefined;
});

const state = () => server.chat.store.getState();
const members = () => state().members.get("r1") ?? NO_MEMBERS;
const memberIds = () => [...members().byId.keys()];
const readersOf = (seq: number) => new ReadCounter(members(), SELF).of(seq);

/** Switches to a room as the UI does, and returns the requests. */
function open(roomId: string): Promise<readonly string[]> {
  hide?.();
  const timeline = server.chat.timelines.open(roomId);
  const unfocus = server.chat.show(roomId);
  hide = () => {
    timeline.close();
    unfocus();
  };
  return server.settle();
}

/** Connects, opens r1 and then shows r2. */
async function visitBoth(): Promise<void> {
  await server.connect();
  await open("r1");
  await open("r2");
}

function removeOtherMember(): void {
  server.head.stateRev = "b";
  server.bodies["members"] = { members: [member(SELF)] };
}

describe("opening a room", () => {
  it("takes one request, and none again, also after a reconnect of three requests", async () => {
    await server.connect();
    expect(await open("r1")).toEqual([
      expect.stringMatching(/r1.messages\?limit=\d+&include=members,pins,events,authors$/),
    ]);
    expect(memberIds()).toEqual([SELF, OTHER]);
    await open("r2");
    expect(await open("r1")).toEqual([]);
    expect(await server.connect()).toEqual(RECONNECT);
    expect(await open("r2")).toEqual([]);
  });

  it("keeps the parts that were loaded before the first connection", async () => {
    server.head.lastRev = 7;
    await open("r1");
    expect((await server.connect()).filter((path) => path.includes("r1"))).toEqual([]);
  });

  it("takes the read markers from head, also while the members load", async () => {
    server.head.readMarkers = [{ userId: OTHER, seq: 1 }];
    await visitBoth();
    expect([readersOf(1), readersOf(2)]).toEqual([1, 0]);
    server.head.readMarkers = [{ userId: OTHER, seq: 2 }];
    expect(await open("r1")).toEqual([]);
    expect(readersOf(2)).toBe(1);
  });

  it("reads an announcement to 15,000 users without a request", async () => {
    server.rooms = server.rooms.map((room) => ({ ...room, membersCount: 15_000 }));
    server.bodies["members"] = { members: [member(OTHER)], nextCursor: "more" };
    await visitBoth();
    server.send({ type: "message", ...message(2, { userId: "unlisted" }) });
    server.head.readMarkers = [{ userId: SELF, seq: 2 }];
    expect(await open("r1")).toEqual([]);
    expect(readersOf(2)).toBe(0);

    server.chat.reads.room("r1", 2);
    server.send({ type: "read", roomId: "r1", userId: SELF, seq: 2 });
    server.send({ type: "read", roomId: "r1", userId: "unlisted", seq: 2 });
    expect(await server.settle()).toEqual([]);
    expect(readersOf(2)).toBe(1);
  });

  it("loads the remaining members of a room that fits into one page", async () => {
    await server.connect();
    server.bodies["members"] = { members: [member(SELF)], nextCursor: "more" };
    server.duringNextRequest = () => {
      server.bodies["members"] = { members: [member(SELF), member(OTHER)] };
    };
    expect(await open("r1")).toEqual([
      "/rooms/r1/members?limit=500",
      "/rooms/r1/messages?limit=100&include=members,pins,events,authors",
    ]);
    expect(members().complete).toBe(true);
  });

  it("refetches the members and events once if their version differs", async () => {
    await visitBoth();
    removeOtherMember();
    server.bodies["events"] = { events: [joined(1, 1)], hasMore: false };
    expect(await open("r1")).toEqual([MEMBERS_AND_EVENTS]);
    expect(memberIds()).toEqual([SELF]);
    expect(state().roomEvents.get("r1")?.events).toHaveLength(1);
    await open("r2");
    expect(await open("r1")).toEqual([]);
  });

  it("applies the frames that overtake the response", async () => {
    await server.connect();
    server.duringNextRequest = () => {
      removeOtherMember();
      server.head.lastRev = 1;
      server.send({ type: "changes", roomId: "r1", afterRev: 0, rev: 1, messages: [PIN] });
      server.send({ type: "room", roomId: "r1", change: "updated" });
    };
    await open("r1");
    expect(memberIds()).toEqual([SELF]);
    expect(state().pins.get("r1")).toEqual([PIN]);
  });

  it("keeps nothing of a room that the user loses meanwhile", async () => {
    await server.connect();
    server.duringNextRequest = () => server.send({ type: "room", roomId: "r1", change: "removed" });
    await open("r1");
    expect([...state().members, ...state().pins, ...state().roomEvents]).toEqual([]);
  });

  it("retries after a failure", async () => {
    await visitBoth();
    removeOtherMember();
    server.duringNextRequest = () => {
      throw new TypeError("the network is down");
    };
    await open("r1");
    await expect.poll(() => server.settle().then(memberIds), { timeout: 60_000 }).toEqual([SELF]);
  });

  it("does not retry if the user has lost the room", async () => {
    await visitBoth();
    const messages = vi
      .spyOn(server.chat.client.api, "messages")
      .mockRejectedValue(new ProblemError(404, "not_found", "", undefined));
    server.rooms = server.rooms.slice(0, 1);
    server.send({ type: "room", roomId: "r2", change: "removed" });
    await server.connect();
    expect(messages).toHaveBeenCalledOnce();
  });

  it("refetches the pins after missed changes, and drops expired ones", async () => {
    await visitBoth();
    server.head.lastRev = 1;
    server.bodies["pins"] = { messages: [PIN] };
    expect((await server.connect()).filter((path) => path.includes("r1"))).toEqual([]);
    expect(await open("r1")).toContain("/rooms/r1/messages?limit=1&include=pins");
    expect(state().pins.get("r1")).toEqual([PIN]);
    server.head.expiredSeq = 1;
    await server.connect();
    expect(state().pins.get("r1")).toEqual([]);
  });

  it("keeps a pinned note that outlives the expired messages", async () => {
    const note = { ...PIN, note: {} };
    server.bodies["pins"] = { messages: [note] };
    await visitBoth();
    server.head.expiredSeq = 1;
    await server.connect();
    expect(state().pins.get("r1")).toMatchObject([note]);
  });

  it("keeps the older events when the newest are refetched", async () => {
    const serve = (hasMore: boolean, ...numbers: number[]) => {
      server.bodies["events"] = { events: numbers.map((n) => joined(n, 1)), hasMore };
      server.head.stateRev = numbers.join();
    };
    const numbers = () =>
      state()
        .roomEvents.get("r1")
        ?.events.map(({ number }) => number);
    serve(true, 2, 3);
    await visitBoth();
    serve(false, 1, 2, 3);
    await server.chat.roomCache.loadOlderEvents("r1");
    serve(true, 3, 4);
    await open("r1");
    expect(numbers()).toEqual([1, 2, 3, 4]);
    serve(true, 8, 9);
    await server.connect();
    expect(numbers()).toEqual([8, 9]);
  });
});

describe("a reconnect", () => {
  const renamed = member(OTHER, { displayName: "Renamed" });

  it("applies the changed profiles", async () => {
    await visitBoth();
    server.bodies["profile-changes"] = { users: [renamed], nextCursor: "d", reset: false };
    expect(await server.connect()).toEqual(RECONNECT);
    expect(members().byId.get(OTHER)?.displayName).toBe("Renamed");
    expect(await server.connect()).toContain("/profile-changes?cursor=d");
  });

  it("makes all members stale if the changed profiles are unknown", async () => {
    await visitBoth();
    server.bodies["profile-changes"] = { users: [], nextCursor: "d", reset: true };
    expect(await server.connect()).not.toContain(MEMBERS_AND_EVENTS);
    expect(await open("r1")).toEqual([MEMBERS_AND_EVENTS]);
  });

  it("takes the members of a hidden group message from the room list", async () => {
    const group = room({ roomType: "group", name: null, lastSeq: 1, peers: [] });
    server.rooms = server.rooms.with(0, group);
    await visitBoth();
    const peers = [{ userId: "7", username: "mei", displayName: "Mei" }];
    server.rooms = server.rooms.with(0, { ...group, peers });
    expect(await server.connect()).toEqual(RECONNECT);
    expect(server.chat.store.getState().groupMembers.get("r1")).toEqual(["7"]);
  });

  it("refetches a quoted message only if its room has changed", async () => {
    const quote = async () => {
      await server.connect();
      server.chat.messageCache.request("r1", 1);
      return server.settle();
    };
    server.bodies["1"] = message(1);
    expect(await quote()).toHaveLength(1);
    expect(await quote()).toEqual([]);
    server.head.lastRev = 1;
    expect(await quote()).toHaveLength(1);
  });
});

describe("threads", () => {
  const WITH_THREADS = "/rooms/r1?include=threads";
  const listed = () => server.chat.threads.list.items;

  function thread(roomId: string, seq: number, lastSeq: number): FollowedThread {
    const replies = { count: 1, lastSeq, lastAt: message(lastSeq).timestamp, userIds: [OTHER] };
    return { message: message(seq, { roomId, replies }), unread: 1, readSeq: seq };
  }

  function changeThreads(...threads: FollowedThread[]): Promise<readonly string[]> {
    server.bodies["threads"] = { threads };
    server.send({ type: "state", changed: "threads", roomId: "r1" });
    return server.settle();
  }

  it("are merged into the loaded part of the list with one request", async () => {
    const other = thread("r2", 1, 6);
    server.bodies["threads"] = { threads: [thread("r1", 1, 7), other], nextCursor: "more" };
    await server.connect();
    expect(await changeThreads(thread("r1", 2, 8), thread("r1", 3, 5))).toEqual([WITH_THREADS]);
    expect(listed()).toEqual([thread("r1", 2, 8), other]);
    expect(state().rooms.get("r1")).not.toHaveProperty("included");
  });

  it("stay unread after being marked so, until they are opened again", async () => {
    await server.connect();
    await changeThreads(thread("r1", 1, 2));
    const { reads } = server.chat;
    reads.markThreadUnread(message(2, { threadSeq: 1 }));
    reads.thread("r1", 1, 2);
    expect((await server.settle()).filter((path) => path.includes("/thread/"))).toEqual([
      "/rooms/r1/messages/2/thread/unread",
    ]);
    reads.openThread("r1", 1);
    reads.thread("r1", 1, 2);
    expect(await server.settle()).toContain("/rooms/r1/messages/1/thread/read");
  });

  it("keep the replies unread that the user skipped before replying", async () => {
    await server.connect();
    server.chat.reads.keepThreadMarker("r1", 1, 3);
    server.chat.reads.replied("r1", 1, 9);
    expect((await server.settle()).filter((path) => path.includes("/thread/"))).toEqual([
      "/rooms/r1/messages/1/thread/read",
      "/rooms/r1/messages/1/thread/unread",
    ]);
  });

  it("keep the missed replies unread if the user replies before the page has caught up", async () => {
    await server.connect();
    await changeThreads(thread("r1", 1, 2));
    const missed = message(2, { threadSeq: 1, userId: OTHER });
    server.bodies["/rooms/r1/messages"] = { messages: [missed], hasMore: false, rev: 0 };
    let clientId = "";
    server.duringNextRequest = () => {
      ({ clientId } = server.chat.client.send("r1", "answer", { threadSeq: 1 }));
    };
    await server.connect();
    server.send({ type: "message", ...missed });
    server.send({ type: "message", ...message(3, { threadSeq: 1, userId: SELF, clientId }) });
    expect(await server.settle()).toContain("/rooms/r1/messages/1/thread/unread");
  });

  it("keep the missed replies unread if the user replies after the list has caught up, but before the thread", async () => {
    await server.connect();
    await changeThreads(thread("r1", 1, 2));
    const missed = message(2, { threadSeq: 1, userId: OTHER });
    server.bodies["/rooms/r1/messages"] = { messages: [missed], hasMore: false, rev: 0 };
    await server.connect();
    const { clientId } = server.chat.client.send("r1", "answer", { threadSeq: 1 });
    await server.settle();
    server.send({ type: "message", ...missed });
    server.send({ type: "message", ...message(3, { threadSeq: 1, userId: SELF, clientId }) });
    expect(await server.settle()).toContain("/rooms/r1/messages/1/thread/unread");
  });

  it("that the user does not follow cause no request, until they are listed", async () => {
    await server.connect();
    server.send({ type: "message", ...message(2, { threadSeq: 1 }) });
    server.chat.reads.thread("r1", 1, 2);
    expect(await server.settle()).toEqual([]);
    server.rooms = [room({ lastSeq: 2 })];
    expect(await changeThreads(thread("r1", 1, 2))).toContain("/rooms/r1/messages/1/thread/read");
  });
});

describe("an unread mention", () => {
  it("is checked once after an edit, and not for later reactions", async () => {
    const mentions = [{ seq: 1, userId: OTHER }];
    server.rooms = [room({ lastSeq: 1, mentions, unreadMentions: 1 })];
    await server.connect();
    const change = (rev: number) => {
      const editedAt = "2026-01-16T00:00:00.000Z";
      const messages = [
        message(1, { rev, editedAt, mentions: [{ from: 0, to: 4, userId: SELF }] }),
      ];
      server.send({ type: "changes", roomId: "r1", afterRev: rev - 1, rev, messages });
      return server.settle();
    };
    expect(await change(1)).toContain("/rooms/r1");
    expect(await change(2)).not.toContain("/rooms/r1");
  });
});
