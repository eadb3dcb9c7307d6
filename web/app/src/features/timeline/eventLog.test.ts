import type { EventRange, RoomEvent } from "@kodama/client";
import { describe, expect, it } from "vitest";
import { joined } from "../../../test/values";
import { EventLog } from "./eventLog";

/** A fake server with these events that records its requests. */
function serverWith(events: RoomEvent[]) {
  const requests: EventRange[] = [];
  const log = new EventLog(async (range) => {
    requests.push(range);
    const wanted = events.filter((event) => event.afterSeq >= (range.fromSeq ?? 0));
    const page = wanted.slice(-(range.limit ?? 100));
    return { events: page, hasMore: page.length < wanted.length };
  });
  return { log, requests };
}

const numbers = (log: EventLog) => log.get().map((event) => event.number);

describe("EventLog", () => {
  it("fetches each version once, until it is invalidated", async () => {
    const { log, requests } = serverWith([joined(1, 0)]);
    await log.refresh("a");
    await log.refresh("a");
    expect(requests).toHaveLength(1);
    await log.refresh("b");
    log.invalidate();
    await log.refresh("b");
    expect(requests).toHaveLength(3);
  });

  it("appends new events on refresh", async () => {
    const events = [joined(1, 0), joined(2, 7)];
    const { log, requests } = serverWith(events);
    await log.refresh();
    events.push(joined(3, 7), joined(4, 9));
    await log.refresh();
    expect(numbers(log)).toEqual([1, 2, 3, 4]);
    expect(requests.at(-1)?.fromSeq).toBe(7);
  });

  it("loads older events once, and only when the user scrolls to them", async () => {
    const { log, requests } = serverWith(Array.from({ length: 300 }, (_, i) => joined(i + 1, i)));
    await log.refresh();
    expect(log.get()).toHaveLength(100);
    await log.loadBackTo(201);
    expect(requests).toHaveLength(1);
    await log.loadBackTo(120);
    await log.loadBackTo(20);
    expect(log.get()).toHaveLength(300);
    expect(requests).toHaveLength(2);
  });

  it("does not throw when the server fails", async () => {
    const log = new EventLog(() => Promise.reject(new Error("away")));
    await log.refresh();
    await log.loadBackTo(1);
    expect(log.get()).toEqual([]);
  });
});
