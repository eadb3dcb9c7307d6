import { beforeEach, describe, expect, it } from "vitest";
import { type Gap, MemoryCursors, type RestoredRoom, type RoomChange } from "../../src/index.js";
import { startServer, TestClient, until, upTo } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
});

function post(count: number, roomId = "r1"): void {
  for (let i = 0; i < count; i++) {
    server.post(roomId, "bob", `${server.messages(roomId).length + 1}`);
  }
}

/** Stores messages without publishing them. */
function write(count: number, roomId = "r1"): void {
  for (let i = 0; i < count; i++) {
    const content = `${server.messages(roomId).length + 1}`;
    server.append(roomId, "bob", crypto.randomUUID(), content);
  }
}

const texts = (from: number, to: number) =>
  upTo(to)
    .slice(from - 1)
    .map(String);

describe("a room's messages", () => {
  it("should start after the newest message by default", async () => {
    write(5);
    const ann = await new TestClient(server, "ann").online();
    post(2);
    await until(() => expect(ann.contents("r1")).toEqual(["6", "7"]));
    expect(server.only.of("sync")).toEqual([]);
  });

  it("should start at the first message with startAt beginning", async () => {
    write(450);
    const ann = await new TestClient(server, "ann", { startAt: "beginning" }).online();
    await until(() => expect(ann.contents("r1")).toEqual(texts(1, 450)));
    expect(server.only.of("sync").map((sync) => sync["after_seq"])).toEqual([0, 200, 400]);
  });

  it("should resume from stored cursors", async () => {
    write(10);
    const cursors = new MemoryCursors([["r1", 7]]);
    const ann = await new TestClient(server, "ann", { cursors }).online();
    await until(() => expect(ann.contents("r1")).toEqual(["8", "9", "10"]));
    expect([...(await cursors.load())]).toEqual([["r1", 10]]);
  });

  it("should resume after a reconnect", async () => {
    const ann = await new TestClient(server, "ann").online();
    post(3);
    await until(() => expect(ann.contents("r1")).toHaveLength(3));
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).not.toBe("online"));
    post(300);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(ann.contents("r1")).toEqual(texts(1, 303)));
  });

  it("should continue from the end of a room restored from backup", async () => {
    const cursors = new MemoryCursors();
    const ann = await new TestClient(server, "ann", { cursors }).online();
    const restored: RestoredRoom[] = [];
    ann.client.on("restored", (room) => restored.push(room));
    post(5);
    await until(() => expect(ann.contents("r1")).toHaveLength(5));
    server.restore("r1", 3);
    server.closeAll(1012);
    await until(() => expect(restored).toEqual([{ roomId: "r1", lastSeq: 3 }]));
    expect([...(await cursors.load())]).toEqual([["r1", 3]]);
    server.post("r1", "bob", "new");
    await until(() => expect(ann.contents("r1").at(-1)).toBe("new"));
  });

  it("should be delivered once and in order despite duplicates and reordering", async () => {
    const ann = await new TestClient(server, "ann").online();
    let n = 0;
    server.faults.outgoing = (frame) =>
      frame.type === "message" ? (++n % 3 === 0 ? "twice" : { delayMs: (n * 7) % 40 }) : "pass";
    post(60);
    await until(() => expect(ann.contents("r1")).toEqual(texts(1, 60)));
  });

  it("should be synced after frames are lost", async () => {
    const ann = await new TestClient(server, "ann").online();
    server.faults.outgoing = (frame) =>
      frame.type === "message" && Number(frame["seq"]) % 2 === 1 ? "lose" : "pass";
    post(20);
    await until(() => expect(ann.contents("r1")).toEqual(texts(1, 20)));
  });

  it.each([true, false])(
    "should be synced again after a lost page or busy (room id in error: %s)",
    async (isNamed) => {
      server.errorsIncludeRoom = isNamed;
      write(3);
      let syncs = 0;
      server.faults.incoming = (frame) => {
        if (frame.type !== "sync") {
          return "take";
        }
        syncs++;
        return syncs === 1 ? "ignore" : syncs === 2 ? { error: "busy", retryAfterMs: 40 } : "take";
      };
      const ann = await new TestClient(server, "ann", { startAt: "beginning" }).online();
      await until(() => expect(ann.contents("r1")).toEqual(["1", "2", "3"]));
      expect(syncs).toBe(3);
    },
  );

  it("should be synced for a limited number of rooms at a time", async () => {
    const rooms = upTo(30).map((i) => server.room(`many-${i}`, "ann"));
    for (const room of rooms) {
      write(1, room);
    }
    let asked = 0;
    let most = 0;
    server.faults.incoming = (frame) => {
      if (frame.type === "sync") {
        most = Math.max(most, ++asked);
      }
      return "take";
    };
    server.faults.outgoing = (frame) => {
      if (frame.type === "sync") {
        asked--;
        return { delayMs: 5 };
      }
      return "pass";
    };
    const ann = await new TestClient(server, "ann", { startAt: "beginning" }).online();
    await until(() => expect(ann.messages).toHaveLength(30));
    expect(most).toBeLessThanOrEqual(4);
  });

  it("should report a gap for messages beyond maxCatchUp", async () => {
    write(100);
    const cursors = new MemoryCursors([["r1", 10]]);
    const ann = new TestClient(server, "ann", { cursors, maxCatchUp: 20 });
    const gaps: Gap[] = [];
    ann.client.on("gap", (gap) => gaps.push(gap));
    await until(() => expect(ann.contents("r1")).toEqual(texts(81, 100)));
    expect(gaps).toEqual([{ roomId: "r1", fromSeq: 11, toSeq: 80 }]);
  });

  it("should not leave a message pending if it falls in a gap", async () => {
    const ann = await new TestClient(server, "ann", { maxCatchUp: 5 }).online();
    server.faults.outgoing = (frame) => (frame.type === "message" ? "lose" : "pass");
    await ann.client.acked(ann.client.send("r1", "mine").clientId);
    expect(ann.client.outbox.get()).toMatchObject([{ state: "acked" }]);
    write(50);
    server.closeAll(1012);
    await until(() => expect(ann.contents("r1")).toEqual(texts(47, 51)));
    expect(ann.client.outbox.get()).toEqual([]);
  });

  it("should skip a permanent gap in the server's history", async () => {
    write(6);
    server.messages("r1").splice(2, 2);
    const ann = new TestClient(server, "ann", { startAt: "beginning" });
    const gaps: Gap[] = [];
    ann.client.on("gap", (gap) => gaps.push(gap));
    await until(() => expect(ann.contents("r1")).toEqual(["1", "2", "5", "6"]));
    expect(gaps).toEqual([{ roomId: "r1", fromSeq: 3, toSeq: 4 }]);
  });
});

describe("rooms", () => {
  function changes(ann: TestClient): RoomChange[] {
    const received: RoomChange[] = [];
    ann.client.on("room", (change) => received.push(change));
    return received;
  }

  it("should deliver messages from the time the user is added", async () => {
    const ann = await new TestClient(server, "ann").online();
    const received = changes(ann);
    server.room("r2", "ann", "bob");
    write(4, "r2");
    const change = { room_id: "r2", change: "added", room_type: "group", name: "R", last_seq: 4 };
    server.only.send({ type: "room", ...change });
    post(2, "r2");
    await until(() => expect(ann.contents("r2")).toEqual(["5", "6"]));
    expect(received).toMatchObject([{ roomId: "r2", change: "added", roomType: "group" }]);
  });

  it("should be reported as removed if the user left while offline", async () => {
    server.room("r2", "ann");
    const ann = await new TestClient(server, "ann").online();
    const received = changes(ann);
    server.rooms.delete("r2");
    server.closeAll(1012);
    await until(() => expect(received).toEqual([{ roomId: "r2", change: "removed" }]));
  });

  it("should be synced even if a truncated welcome omits them", async () => {
    server.maxListed = 2;
    for (const i of upTo(6)) {
      server.room(`more-${i}`, "ann", "bob");
    }
    const ann = await new TestClient(server, "ann").online();
    for (const i of upTo(6)) {
      post(1, `more-${i}`);
    }
    await until(() => expect(ann.messages).toHaveLength(6));
    const received = changes(ann);
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).not.toBe("online"));
    write(3, "more-6");
    server.rooms.delete("more-5");
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(ann.contents("more-6")).toEqual(["1", "2", "3", "4"]));
    await until(() => expect(received).toEqual([{ roomId: "more-5", change: "removed" }]));
  });

  it.each([true, false])(
    "should be removed when the user loses access (room id in error: %s)",
    async (isNamed) => {
      server.errorsIncludeRoom = isNamed;
      const ann = await new TestClient(server, "ann").online();
      post(1);
      await until(() => expect(ann.contents("r1")).toEqual(["1"]));
      const received = changes(ann);
      server.rooms.get("r1")?.members.delete("ann");
      server.only.send({ type: "message", ...server.append("r1", "bob", "c2", "2"), seq: 5 });
      await until(() => expect(received).toEqual([{ roomId: "r1", change: "removed" }]));
    },
  );
});
