import type { Message, RoomEvent } from "@kodama/client";
import { describe, expect, it } from "vitest";
import { entry, joined, message, OTHER, SELF } from "../../../test/values";
import { deliveryOf } from "./bubble";
import { type Row, RowBuilder } from "./rows";

/** Returns a seeded generator of integers below a bound. */
function numbers(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

const buildRows = (...values: Parameters<RowBuilder["build"]>) => new RowBuilder().build(...values);

const settings = { selfId: SELF, newSince: null, hasBefore: false, events: [] };

function kinds(rows: readonly Row[]): string[] {
  return rows.map((row) =>
    row.kind === "bubble" ? (row.bubble.seq ?? "pending").toString() : row.kind,
  );
}

function bubbles(rows: readonly Row[]) {
  return rows.filter((row) => row.kind === "bubble");
}

describe("RowBuilder", () => {
  it("puts a date separator before the first message of each day", () => {
    const rows = buildRows(
      [
        message(1, { timestamp: new Date(2026, 0, 1, 23, 59).toISOString() }),
        message(2, { timestamp: new Date(2026, 0, 2, 0, 1).toISOString() }),
      ],
      [],
      settings,
    );
    expect(kinds(rows)).toEqual(["day", "1", "day", "2"]);
  });

  it("does not repeat a date separator when clocks differ", () => {
    const rows = buildRows(
      [
        message(1, { timestamp: new Date(2026, 0, 2, 0, 1).toISOString() }),
        message(2, { timestamp: new Date(2026, 0, 1, 23, 59).toISOString() }),
        message(3, { timestamp: new Date(2026, 0, 2, 0, 2).toISOString() }),
      ],
      [],
      settings,
    );
    expect(kinds(rows)).toEqual(["day", "1", "2", "3"]);
    expect(new Set(rows.map((row) => row.key)).size).toBe(rows.length);
  });

  it("starts with a message while older ones may still load", () => {
    expect(kinds(buildRows([message(5)], [], { ...settings, hasBefore: true }))).toEqual(["5"]);
  });

  it("groups messages by author and time", () => {
    const at = (minutes: number) => new Date(2026, 0, 1, 10, minutes).toISOString();
    const rows = bubbles(
      buildRows(
        [
          message(1, { timestamp: at(0) }),
          message(2, { timestamp: at(1) }),
          message(3, { timestamp: at(2), userId: SELF }),
          message(4, { timestamp: at(3), userId: SELF }),
          message(5, { timestamp: at(30), userId: SELF }),
        ],
        [],
        settings,
      ),
    );
    expect(rows.map((row) => row.first)).toEqual([true, false, true, false, true]);
    expect(rows.map((row) => row.last)).toEqual([false, true, false, true, true]);
    expect(rows.map((row) => row.mine)).toEqual([false, false, true, true, true]);
  });

  it("shows the time once per minute within a group", () => {
    const at = (second: number) => new Date(2026, 0, 1, 10, 0, second).toISOString();
    const rows = bubbles(
      buildRows(
        [1, 2, 3].map((seq) => message(seq, { timestamp: at(seq) })),
        [],
        settings,
      ),
    );
    expect(rows.map((row) => row.showTime)).toEqual([false, false, true]);
  });

  it("puts the unread divider before the first unread message from another user", () => {
    const messages = [message(1), message(2, { userId: SELF }), message(3), message(4)];
    const rows = buildRows(messages, [], { ...settings, newSince: 2 });
    expect(kinds(rows)).toEqual(["day", "1", "2", "new", "3", "4"]);
    expect(bubbles(rows)[2]?.first).toBe(true);
  });

  it("shows no divider when only own messages are unread", () => {
    const rows = buildRows([message(1), message(2, { userId: SELF })], [], {
      ...settings,
      newSince: 2,
    });
    expect(kinds(rows)).not.toContain("new");
  });

  it("keeps the key when a pending message is stored", () => {
    const before = buildRows([message(1)], [entry({ clientId: "x" })], settings);
    const after = buildRows(
      [message(1), message(2, { userId: SELF, clientId: "x" })],
      [],
      settings,
    );
    expect(kinds(before).at(-1)).toBe("pending");
    expect(after.at(-1)?.key).toBe(before.at(-1)?.key);
  });

  it("distinguishes two users with the same client ID", () => {
    const rows = buildRows(
      [message(1, { clientId: "x" }), message(2, { clientId: "x", userId: SELF })],
      [],
      settings,
    );
    expect(new Set(rows.map((row) => row.key)).size).toBe(rows.length);
  });

  it("builds the same rows incrementally as from scratch", () => {
    const builder = new RowBuilder();
    const messages = Array.from({ length: 40 }, (_, i) =>
      message(i + 1, {
        userId: i % 5 < 2 ? SELF : OTHER,
        timestamp: new Date(2026, 0, 1, 20, i * 9).toISOString(),
      }),
    );
    const pending = [entry({ createdAtMs: new Date(2026, 0, 2, 2).getTime() })];
    const marked = { ...settings, newSince: 12 };
    for (let length = 0; length <= messages.length; length += 3) {
      const grown = messages.slice(0, length);
      expect(builder.build(grown, pending, marked)).toEqual(buildRows(grown, pending, marked));
    }
    const older = [message(0, { timestamp: messages[0]?.timestamp ?? "" }), ...messages];
    expect(builder.build(older, [], marked)).toEqual(buildRows(older, [], marked));
    expect(builder.build(older, [], settings)).toEqual(buildRows(older, [], settings));
  });

  it("matches a fresh builder after random changes", () => {
    for (let seed = 1; seed <= 40; seed++) {
      const random = numbers(seed);
      const builder = new RowBuilder();
      let seqs = { first: 500, next: 500 };
      let messages: readonly Message[] = [];
      let events: readonly RoomEvent[] = [];
      const some = (from: number, count: number) =>
        Array.from({ length: count }, (_, i) => {
          // Clocks differ, and a group may span midnight.
          const minutes = (from + i) * 4 + random(9) - 4;
          const timestamp = new Date(2026, 0, 1, 20, minutes).toISOString();
          return message(from + i, { userId: random(3) === 0 ? SELF : OTHER, timestamp });
        });
      for (let step = 0; step < 60; step++) {
        const count = random(4);
        const at = random(messages.length + 1);
        switch (random(5)) {
          case 0:
            messages = [...messages, ...some(seqs.next, count)];
            seqs = { ...seqs, next: seqs.next + count };
            break;
          case 1:
            messages = [...some(seqs.first - count, count), ...messages];
            seqs = { ...seqs, first: seqs.first - count };
            break;
          case 2:
            messages = messages.map((message, i) =>
              i === at ? { ...message, content: `${message.content}, ${step}` } : message,
            );
            break;
          case 3:
            messages = messages.filter((_, i) => i < at || i >= at + count);
            break;
          default:
            messages = random(2) === 0 ? messages.slice(count) : messages.slice(0, -count || 1);
        }
        const pending = random(2) === 0 ? [] : [entry({ clientId: `p-${random(3)}` })];
        const newSince = step < 30 ? null : 505;
        if (random(3) === 0) {
          const afterSeq = Math.max(events.at(-1)?.afterSeq ?? 0, seqs.next - random(5));
          const older = random(4) === 0 ? [joined(1_000 - step, Math.max(0, seqs.first - 3))] : [];
          events = [...older, ...events, joined(1_000 + step, afterSeq)];
        }
        const now = { selfId: SELF, newSince, hasBefore: random(4) === 0, events };
        const requested = `seed ${seed}, step ${step}`;
        expect(builder.build(messages, pending, now), requested).toEqual(
          buildRows(messages, pending, now),
        );
      }
    }
  });

  it("places membership events between the right messages", () => {
    const messages = [4, 5, 6].map((seq) => message(seq));
    const events = [joined(1, 2), joined(2, 4), joined(3, 4), joined(4, 5, { kind: "left" })];
    const around = { ...settings, events, hasBefore: true };
    const rows = buildRows(messages, [entry()], { ...around, newSince: 5 });
    expect(kinds(rows)).toEqual(["4", "event", "new", "5", "event", "6", "pending"]);
    expect(rows[1]?.kind === "event" && rows[1].events).toHaveLength(2);
    // The author's name is repeated after an interruption.
    expect(bubbles(rows).map((row) => row.first)).toEqual([true, true, true, true]);
    expect(kinds(buildRows(messages.slice(0, 1), [], around))).toEqual(["4", "event"]);
  });

  it("places each ephemeral response where its command was run", () => {
    const messages = [4, 5].map((seq) => message(seq));
    const answer = {
      ...joined(-1, 4),
      kind: "commandResponse",
      command: "/deploy",
      text: "Done",
    } as const;
    const events = [joined(1, 4), answer, { ...answer, number: -2 }];
    const rows = buildRows(messages, [], { ...settings, events, hasBefore: true });
    expect(kinds(rows)).toEqual(["4", "event", "commandResponse", "commandResponse", "5"]);
    expect(new Set(rows.map(({ key }) => key)).size).toBe(5);
  });

  it("reuses the objects of unchanged rows", () => {
    const builder = new RowBuilder();
    const messages = [message(4), message(5), message(6)];
    const before = builder.build(messages, [], { ...settings, hasBefore: true });
    const after = builder.build([message(3), ...messages], [], settings);
    expect(after.at(-1)).toBe(before.at(-1));
    expect(after.at(-2)).toBe(before.at(-2));
  });

  it("appends to a long room quickly", { tags: "long" }, () => {
    const builder = new RowBuilder();
    const messages = Array.from({ length: 100_000 }, (_, i) => message(i + 1));
    builder.build(messages, [], settings);
    const start = performance.now();
    for (let i = 0; i < 10; i++) {
      messages.push(message(messages.length + 1));
      builder.build([...messages], [], settings);
    }
    expect(performance.now() - start).toBeLessThan(1_000);
  });
});

describe("deliveryOf", () => {
  const [row] = bubbles(buildRows([message(1, { userId: SELF })], [], settings));

  it("maps outbox states to delivery states", () => {
    const pending = (state: "queued" | "sent" | "acked" | "refused") => {
      const [row] = bubbles(buildRows([], [entry({ state })], settings));
      return row && deliveryOf(row.bubble, false);
    };
    expect(pending("queued")).toBe("queued");
    expect(pending("sent")).toBe("queued");
    expect(pending("acked")).toBe("acked");
    expect(pending("refused")).toBe("refused");
    expect(row && deliveryOf(row.bubble, false)).toBe("acked");
    expect(row && deliveryOf(row.bubble, true)).toBe("read");
  });
});

describe("messages from other users", () => {
  it("are not marked as own", () => {
    const [row] = bubbles(buildRows([message(1, { userId: OTHER })], [], settings));
    expect(row?.mine).toBe(false);
  });
});
