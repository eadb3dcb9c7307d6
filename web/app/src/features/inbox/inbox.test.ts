import { NetworkError, type Room } from "@kodama/client";
import { describe, expect, it, vi } from "vitest";
import { FakeServer } from "../../../test/fake-server";
import { member, message, OTHER, room, SELF } from "../../../test/values";
import { markRoomsRead, undoMarkRead } from "../../chat/store/markAsRead";
import { type Card, inSeenOrder, positionsOf, unreadCards, withHeld } from "./cards";
import { contentOf, previewsOf } from "./previews";

const unread = (roomId: string, change: Partial<Room> = {}) =>
  room({ roomId, lastSeq: 9, readSeq: 1, unread: 8, ...change });
const byId = (...rooms: Room[]) => new Map(rooms.map((room) => [room.roomId, room]));
const cardsOf = (...rooms: Room[]) => unreadCards(byId(...rooms), [], [], new Set(["blocked"]));
const keysOf = (cards: readonly Card[]) => cards.map(({ key }) => key);
const MENTION = { unreadMentions: 1, mentions: [{ seq: 8, userId: OTHER }] };

describe("cards", () => {
  it("are ordered: direct messages, mentions, threads, favorites, the rest", () => {
    const rooms = byId(
      room(),
      unread("a"),
      unread("b"),
      unread("c", MENTION),
      unread("d", { roomType: "direct" }),
    );
    const threads = [1, 0].map((unread) => ({ message: message(unread + 1), unread, readSeq: 2 }));
    expect(keysOf(unreadCards(rooms, threads, ["b"], new Set()))).toEqual([
      "d-0",
      "c-0",
      "r1-2",
      "b-0",
      "a-0",
    ]);
  });

  it("omit blocked users, and cover only the mentions of a muted room", () => {
    const muted = { notificationSettings: { level: "none", mutedUntil: null } } as const;
    const cards = cardsOf(
      unread("a", muted),
      unread("b", { ...muted, ...MENTION }),
      unread("c", { peer: member("blocked") }),
    );
    expect(cards.map(positionsOf)).toEqual([{ roomId: "b", mentions: [8] }]);
  });

  it("separate a mention in a thread that the user does not follow", () => {
    const cards = cardsOf(unread("a", { unreadMentions: 1, mentions: [{ seq: 8, threadSeq: 2 }] }));
    expect(cards.map(positionsOf)).toEqual([
      { roomId: "a", mentions: [8] },
      { roomId: "a", seq: 9, mentions: [] },
    ]);
  });

  it("keep their place once seen, and stay after reading while held", () => {
    const held = new Map(cardsOf(unread("a")).map((card) => [card.key, card]));
    const now = withHeld(
      cardsOf(unread("b", MENTION), unread("c"), unread("d", MENTION)),
      held,
      byId(unread("a")),
    );
    expect(keysOf(inSeenOrder(now, new Set(["a-0", "gone", "b-0"])))).toEqual([
      "a-0",
      "b-0",
      "d-0",
      "c-0",
    ]);
  });
});

async function connect(first: Room) {
  const server = new FakeServer();
  server.rooms = [first];
  server.bodies["/inbox/messages"] = {
    pages: [{ messages: [2, 3, 4, 5, 6].map((seq) => message(seq)), hasMore: true, rev: 0 }],
    messages: [message(8)],
    users: [],
  };
  server.bodies["read"] = { rooms: [{ roomId: "r1", seq: 1, mentions: [8] }] };
  await server.connect();
  const previews = previewsOf(server.chat);
  const current = () => server.chat.store.getState().rooms.get("r1") as Room;
  return {
    server,
    current,
    load: () => previews.load(cardsOf(current()), [], new AbortController().signal),
    content: () =>
      contentOf(cardsOf(current())[0] as Card, SELF, previews.store.getState().get("r1")),
  };
}

describe("the messages of a card", () => {
  it("are the first ones and the mention, with an edit that overtook the response", async () => {
    const { server, load, content } = await connect(
      unread("r1", { ...MENTION, lastMessage: message(9) }),
    );
    const edited = message(2, { rev: 1, content: "edited" });
    server.duringNextRequest = () =>
      server.send({ type: "changes", roomId: "r1", afterRev: 0, rev: 1, messages: [edited] });
    await load();
    expect(content()).toMatchObject({
      messages: [edited, { seq: 3 }, { seq: 4 }, { seq: 5 }, { seq: 8 }],
      hidden: 3,
    });
  });

  it("are fetched again after a reconnect only if the room has changed", async () => {
    const { server, load, content } = await connect(unread("r1"));
    await load();
    await server.connect();
    expect(content().isComplete).toBe(true);
    server.head.lastRev = 1;
    await server.connect();
    expect(content().isComplete).toBe(false);
  });

  it("need no request if they arrive while the inbox is open", async () => {
    const { server, content } = await connect(room());
    previewsOf(server.chat).watch();
    [1, 2].forEach((seq) => void server.send({ type: "message", ...message(seq) }));
    expect(content()).toMatchObject({ isComplete: true, messages: { length: 2 } });
  });
});

describe("marking as read", () => {
  it("keeps a message that arrives meanwhile, and is undone with one request", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    server.duringNextRequest = () => server.send({ type: "message", ...message(10) });
    await markRoomsRead(server.chat, [current()]);
    expect(current()).toMatchObject({ readSeq: 9, unread: 1, unreadMentions: 0 });
    await undoMarkRead(server.chat);
    expect(current()).toMatchObject({ readSeq: 1, unread: 9, ...MENTION });
    expect(await server.settle()).toEqual(["/inbox/read", "/inbox/unread"]);
  });

  it("is reverted if the request fails", async () => {
    const { server, current } = await connect(unread("r1", MENTION));
    vi.spyOn(server.chat.client.api.inbox, "markRead").mockRejectedValue(
      new NetworkError("offline"),
    );
    await markRoomsRead(server.chat, [current()]);
    expect(current()).toMatchObject({ readSeq: 1, unread: 8, ...MENTION });
    expect(server.chat.store.getState().toast).toMatchObject({ action: undefined });
  });
});
