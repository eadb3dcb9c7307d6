import { describe, expect, it } from "vitest";
import { runs } from "./LineChart";
import { currentSample, parseMetrics, type Sample, WINDOW_MS, withSamples } from "./metrics";
import { formatBytes, formatMilliseconds, formatNumber, niceCeiling } from "./scale";

function sample(atMs: number): Sample {
  const [sample] = parseMetrics({ samples: [{ timestamp: new Date(atMs).toISOString() }] }).samples;
  if (sample === undefined) {
    throw new Error("no sample");
  }
  return sample;
}

describe("parseMetrics", () => {
  it("parses present fields and defaults the rest", () => {
    const metrics = parseMetrics({
      timestamp: "2026-01-01T00:00:00.000Z",
      processes: [{ processId: "g1", roles: ["gateway"], ready: true, cpu: 0.5 }, null],
      samples: [
        {
          timestamp: "2026-01-01T00:00:00.000Z",
          intervalMs: 2000,
          accepted: 10,
          refused: { rate_limited: 2 },
          ingestToAck: { count: 1, p50Ms: 1, p95Ms: 2, p99Ms: 3 },
          commit: { count: 0, p50Ms: null },
        },
      ],
    });
    expect(metrics.processes[0]).toMatchObject({ id: "g1", ready: true, cpu: 0.5, heapUsed: null });
    expect(metrics.samples[0]).toMatchObject({
      seconds: 2,
      accepted: 10,
      stored: 0,
      refused: { rate_limited: 2 },
      hops: { ingest_to_ack: { p99: 3 }, commit: null, ack_to_commit: null },
    });
    expect(parseMetrics("nonsense").samples).toEqual([]);
  });
});

describe("withSamples", () => {
  it("deduplicates samples and drops those outside the window", () => {
    const now = 10 * WINDOW_MS;
    const known = [sample(now - WINDOW_MS - 1), sample(now - 4000)];
    const next = withSamples(known, [sample(now - 4000), sample(now - 2000)], now);
    expect(next.map((sample) => sample.atMs - now)).toEqual([-4000, -2000]);
  });
});

describe("the current summary", () => {
  it("averages rates and keeps the latest latencies", () => {
    const times = { count: 1, p50: 1, p95: 2, p99: 3 };
    const at = (second: number, change: Partial<Sample>) => ({
      ...sample(second * 1000),
      ...change,
    });
    const none = sample(0).hops;
    const samples = [
      at(0, { accepted: 100, hops: { ...none, ingest_to_ack: times } }),
      at(2, { accepted: 10, connections: 5 }),
      at(4, { accepted: 20, connections: 6 }),
    ];
    const now = currentSample(samples.slice(0, 1));
    expect(now?.accepted).toBe(100);
    expect(currentSample(samples)).toMatchObject({
      seconds: 6,
      accepted: 130,
      connections: 6,
      hops: { ingest_to_ack: times, commit: null },
    });
    expect(currentSample([])).toBeUndefined();
  });
});

describe("a chart line", () => {
  const x = (atMs: number) => atMs / 1000;
  const y = (value: number) => value;

  it("breaks at a missing value", () => {
    const samples = [0, 2000, 4000, 6000].map(sample);
    expect(runs(samples, [1, 2, null, 4], x, y)).toEqual([["0.0 1.0", "2.0 2.0"], ["6.0 4.0"]]);
  });

  it("breaks at a gap between samples", () => {
    expect(runs([0, 60_000].map(sample), [1, 2], x, y)).toEqual([["0.0 1.0"], ["60.0 2.0"]]);
  });
});

describe("number formatting", () => {
  it("abbreviates values", () => {
    expect([0, 0.256, 12.34, 999, 12_345, 1_234_567].map(formatNumber)).toEqual([
      "0",
      "0.26",
      "12.3",
      "999",
      "12.3k",
      "1.23M",
    ]);
    expect(formatMilliseconds(1500)).toBe("1.5 s");
    expect(formatBytes(1536)).toBe("1.5 KiB");
  });

  it("rounds axis maximums up", () => {
    expect([0, 0.3, 1, 7, 180, 1001].map(niceCeiling)).toEqual([1, 0.5, 1, 10, 200, 2000]);
  });
});
