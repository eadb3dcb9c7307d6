import { beforeEach, describe, expect, it } from "vitest";
import type { Timeline } from "../../src/index.js";
import { atEnd, startServer, TestClient, until, upTo } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;
let ann: TestClient;

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
});

function write(count: number): void {
  for (let i = 0; i < count; i++) {
    server.append("r1", "bob", crypto.randomUUID(), "old");
  }
}

async function open(): Promise<Timeline> {
  ann = await new TestClient(server, "ann").online();
  const timeline = ann.client.timeline("r1");
  atEnd(() => timeline.close());
  return timeline;
}

const seqs = (timeline: Timeline) => timeline.get().messages.map((message) => message.seq);
const range = (from: number, to: number) => upTo(to).slice(from - 1);
const ready = (timeline: Timeline) =>
  until(() => expect(timeline.get().status).toBe("ready")).then(() => timeline);

describe("a timeline", () => {
  it("should start with the newest page and page backward", async () => {
    write(220);
    const timeline = await open();
    expect(timeline.get().status).toBe("loading");
    await ready(timeline);
    expect(seqs(timeline)).toEqual(range(171, 220));
    expect(timeline.get().hasBefore).toBe(true);
    const loading = timeline.loadBefore();
    expect(timeline.get().loadingBefore).toBe(true);
    await Promise.all([loading, timeline.loadBefore()]);
    expect(seqs(timeline)).toEqual(range(71, 220));
    await timeline.loadBefore();
    expect(seqs(timeline)).toEqual(range(1, 220));
    expect(timeline.get()).toMatchObject({ hasBefore: false, loadingBefore: false });
    await timeline.loadBefore();
    expect(server.calls.filter((call) => call.endsWith("/messages"))).toHaveLength(3);
  });

  it("should return the same snapshot until something changes", async () => {
    write(3);
    const timeline = await ready(await open());
    const before = timeline.get();
    expect(timeline.get()).toBe(before);
    let changes = 0;
    const end = timeline.subscribe(() => changes++);
    server.post("r1", "bob", "new");
    await until(() => expect(seqs(timeline)).toEqual([1, 2, 3, 4]));
    expect(changes).toBe(1);
    expect(timeline.get()).not.toBe(before);
    expect(timeline.get().messages[0]).toBe(before.messages[0]);
    end();
  });

  it("should include messages that arrive while the first page is loading", async () => {
    write(10);
    const timeline = await open();
    server.post("r1", "bob", "during");
    await ready(timeline);
    server.post("r1", "bob", "after");
    await until(() => expect(seqs(timeline)).toEqual(range(1, 12)));
  });

  it("should have no gap after a reconnect", async () => {
    write(5);
    const timeline = await ready(await open());
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).not.toBe("online"));
    write(130);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(seqs(timeline)).toEqual(range(1, 135)));
    expect(timeline.get().status).toBe("ready");
  });

  it("should show restored and new messages after a restore from backup", async () => {
    write(130);
    const timeline = await ready(await open());
    server.restore("r1", 100);
    write(1);
    server.closeAll(1012);
    await until(() => expect(seqs(timeline)).toEqual(range(52, 101)));
    server.post("r1", "bob", "new");
    await until(() => expect(timeline.get().messages.at(-1)).toMatchObject({ content: "new" }));
    expect(seqs(timeline)).toEqual(range(52, 102));
  });

  it("should have no gap if opened while offline", async () => {
    write(5);
    server.faults.refuseUpgrade = () => true;
    ann = new TestClient(server, "ann");
    const timeline = ann.client.timeline("r1");
    atEnd(() => timeline.close());
    await ready(timeline);
    write(3);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(seqs(timeline)).toEqual(range(1, 8)));
  });

  it("should reload after a gap", async () => {
    write(5);
    ann = await new TestClient(server, "ann", { maxCatchUp: 10 }).online();
    const timeline = await ready(ann.client.timeline("r1"));
    atEnd(() => timeline.close());
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).not.toBe("online"));
    write(200);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(seqs(timeline)).toEqual(range(156, 205)));
    expect(timeline.get().hasBefore).toBe(true);
  });

  it("should show a message as either pending or confirmed, never both or neither", async () => {
    const timeline = await ready(await open());
    const seen = new Set<string>();
    timeline.subscribe(() => {
      const { messages, pending } = timeline.get();
      const mine = messages.length + pending.length;
      seen.add(`${mine} ${pending.map((entry) => entry.state).join()}`);
    });
    const { clientId } = ann.client.send("r1", "hello");
    expect(timeline.get().pending).toMatchObject([{ clientId, state: "queued" }]);
    await until(() => expect(timeline.get().messages).toHaveLength(1));
    await until(() => expect(ann.client.outbox.get()).toEqual([]));
    expect([...seen]).toEqual(["1 queued", "1 sent", "1 acked", "1 "]);
  });

  it("should recover from a failed load automatically or on retry", async () => {
    write(3);
    server.faults.http = () => 503;
    const timeline = await open();
    await until(() => expect(timeline.get().status).toBe("failed"));
    expect(timeline.get().error).toMatchObject({ status: 503 });
    timeline.retry();
    expect(timeline.get().status).toBe("loading");
    await until(() => expect(timeline.get().status).toBe("failed"));
    server.faults.http = () => undefined;
    server.closeAll(1012);
    await ready(timeline);
    expect(seqs(timeline)).toEqual([1, 2, 3]);
    expect(timeline.get().error).toBeUndefined();
  });

  it("should evict the oldest messages as new ones arrive", async () => {
    write(2_000);
    const timeline = await ready(await open());
    while (timeline.get().hasBefore) {
      await timeline.loadBefore();
    }
    expect(timeline.get().messages).toHaveLength(2_000);
    timeline.reading(2_000);
    server.post("r1", "bob", "one more");
    await until(() => expect(seqs(timeline).at(-1)).toBe(2_001));
    expect(seqs(timeline)[0]).toBe(501);
    expect(timeline.get()).toMatchObject({ hasBefore: true, hasAfter: false });
    timeline.reading(501);
    await timeline.loadBefore();
    expect(seqs(timeline)).toEqual(range(401, 2_001));
  });

  it("should keep a bounded window that follows the reading position", async () => {
    write(6_000);
    const timeline = await ready(await open());
    const check = () => {
      const all = seqs(timeline);
      expect(all.length).toBeLessThanOrEqual(2_000);
      expect(all).toEqual(range(all[0] ?? 0, all.at(-1) ?? 0));
    };
    while (timeline.get().hasBefore) {
      await timeline.loadBefore();
      check();
    }
    expect(seqs(timeline)[0]).toBe(1);
    expect(timeline.get().hasAfter).toBe(true);

    // Live and outgoing messages are outside the window.
    const { length } = timeline.get().messages;
    server.post("r1", "bob", "live");
    await until(() => expect(ann.messages).toHaveLength(1));
    expect(timeline.get().messages).toHaveLength(length);

    while (timeline.get().hasAfter) {
      await timeline.loadAfter();
      check();
    }
    expect(seqs(timeline).at(-1)).toBe(6_001);
    server.post("r1", "bob", "and live again");
    await until(() => expect(seqs(timeline).at(-1)).toBe(6_002));
    check();
  });

  it("should not move a reader at the top when new messages arrive", async () => {
    write(2_000);
    const timeline = await ready(await open());
    while (timeline.get().hasBefore) {
      await timeline.loadBefore();
    }
    timeline.reading(3);
    server.post("r1", "bob", "one more");
    await until(() => expect(timeline.get().hasAfter).toBe(true));
    expect(seqs(timeline)).toEqual(range(1, 1_501));
    await Promise.all([timeline.loadAfter(), timeline.loadAfter()]);
    expect(seqs(timeline)).toEqual(range(1, 1_601));
  });

  it("should jump to the newest messages", async () => {
    write(2_600);
    const timeline = await ready(await open());
    while (!timeline.get().hasAfter) {
      await timeline.loadBefore();
    }
    await timeline.loadNewest();
    expect(seqs(timeline)).toEqual(range(2_551, 2_600));
    expect(timeline.get()).toMatchObject({ hasBefore: true, hasAfter: false, status: "ready" });
    server.post("r1", "bob", "live");
    await until(() => expect(seqs(timeline).at(-1)).toBe(2_601));
    const { calls } = server;
    const count = calls.length;
    await Promise.all([timeline.loadNewest(), timeline.loadAfter()]);
    expect(calls).toHaveLength(count);
  });

  it("should jump to an old message", async () => {
    write(3_000);
    const timeline = await ready(await open());
    await timeline.loadAround(1_000);
    expect(seqs(timeline)).toEqual(range(950, 1_049));
    expect(timeline.get()).toMatchObject({ hasBefore: true, hasAfter: true });
    await timeline.loadBefore();
    await timeline.loadAfter();
    expect(seqs(timeline)).toEqual(range(850, 1_149));
    await timeline.loadAround(2);
    expect(seqs(timeline)).toEqual(range(1, 51));
    expect(timeline.get()).toMatchObject({ hasBefore: false, hasAfter: true });
    await timeline.loadAround(2_990);
    expect(seqs(timeline)).toEqual(range(2_940, 3_000));
    expect(timeline.get()).toMatchObject({ hasBefore: true, hasAfter: false });
    await timeline.loadAround(3_001);
    expect(seqs(timeline)).toEqual(range(2_940, 3_000));
    expect(timeline.get().error).toBeUndefined();
  });

  it("should start at a given message with one request", async () => {
    write(3_000);
    ann = await new TestClient(server, "ann").online();
    const far = await ready(ann.client.timeline("r1", 1_000));
    expect(seqs(far)).toEqual(range(975, 1_074));
    expect(far.get()).toMatchObject({ hasBefore: true, hasAfter: true });
    await far.loadNewest();
    expect(seqs(far)).toEqual(range(2_951, 3_000));
    far.close();
    server.calls.length = 0;
    const near = await ready(ann.client.timeline("r1", 2_960));
    expect(seqs(near)).toEqual(range(2_935, 3_000));
    expect(near.get()).toMatchObject({ hasBefore: true, hasAfter: false });
    expect(server.calls.filter((call) => call.endsWith("/messages"))).toHaveLength(1);
    server.post("r1", "bob", "live");
    await until(() => expect(seqs(near).at(-1)).toBe(3_001));
    near.close();
    const gone = await ready(ann.client.timeline("r1", 9_000));
    expect(seqs(gone)).toEqual(range(2_952, 3_001));
    gone.close();
  });

  it("should keep its position if the next page fails to load", async () => {
    write(2_600);
    const timeline = await ready(await open());
    while (!timeline.get().hasAfter) {
      await timeline.loadBefore();
    }
    const before = seqs(timeline);
    server.faults.http = () => 503;
    await timeline.loadAfter();
    expect(timeline.get()).toMatchObject({ error: { status: 503 }, loadingAfter: false });
    expect(seqs(timeline)).toEqual(before);
    server.faults.http = () => undefined;
    await timeline.loadAfter();
    expect(timeline.get().error).toBeUndefined();
    expect(seqs(timeline).length).toBeGreaterThan(before.length);
  });

  it("should not move a reader who has scrolled up when a gap occurs", async () => {
    write(300);
    ann = await new TestClient(server, "ann", { maxCatchUp: 10 }).online();
    const timeline = await ready(ann.client.timeline("r1"));
    atEnd(() => timeline.close());
    timeline.reading(260);
    server.faults.refuseUpgrade = () => true;
    server.closeAll(1012);
    await until(() => expect(ann.status).not.toBe("online"));
    write(200);
    server.faults.refuseUpgrade = () => false;
    await until(() => expect(timeline.get().hasAfter).toBe(true));
    expect(seqs(timeline)).toEqual(range(251, 300));
  });

  it("should stop updating after close", async () => {
    const timeline = await ready(await open());
    timeline.close();
    server.post("r1", "bob", "new");
    await until(() => expect(ann.messages).toHaveLength(1));
    expect(timeline.get().messages).toEqual([]);
  });
});
