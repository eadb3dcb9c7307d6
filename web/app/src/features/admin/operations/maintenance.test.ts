import { describe, expect, it } from "vitest";
import { maintenanceStatus } from "./maintenance";
import { parseMetrics } from "./metrics";

const NOW = Date.parse("2026-05-01T12:00:00Z");

function looked(...processes: readonly Record<string, unknown>[]) {
  return maintenanceStatus(parseMetrics({ processes }).processes, NOW);
}

describe("maintenance status", () => {
  it("reports no action when everything is healthy", () => {
    const all = looked({
      version: "1.0",
      diskFreeBytes: 50e9,
      diskTotalBytes: 100e9,
      certificateEndsAt: "2026-07-01T00:00:00Z",
      backupAt: "2026-05-01T03:00:00Z",
    });
    expect(all.disk?.level).toBe("good");
    expect(all.certificate?.level).toBe("good");
    expect(all.backup.level).toBe("good");
    expect(all.versions).toEqual(["1.0"]);
  });

  it("reports the worst status across processes", () => {
    const all = looked(
      {
        version: "1.1",
        diskFreeBytes: 9e9,
        diskTotalBytes: 100e9,
        certificateEndsAt: "2026-05-20T00:00:00Z",
        backupAt: "2026-04-20T00:00:00Z",
      },
      { version: "1.0", diskFreeBytes: 50e9, diskTotalBytes: 100e9 },
    );
    expect(all.disk).toMatchObject({ free: 9e9, level: "soon" });
    expect(all.certificate?.level).toBe("soon");
    expect(all.backup.level).toBe("soon");
    expect(all.versions).toEqual(["1.0", "1.1"]);
  });

  it("warns about a certificate only when its renewal is overdue", () => {
    const level = (certificateOverdueAt: string) =>
      looked({ certificateEndsAt: "2026-05-17T00:00:00Z", certificateOverdueAt }).certificate
        ?.level;
    expect(level("2026-05-05T00:00:00Z")).toBe("good");
    expect(level("2026-05-01T00:00:00Z")).toBe("soon");
  });

  it("flags urgent problems", () => {
    const all = looked({
      diskFreeBytes: 1e6,
      diskTotalBytes: 100e9,
      certificateEndsAt: "2026-04-30T00:00:00Z",
    });
    expect(all.disk?.level).toBe("now");
    expect(all.certificate?.level).toBe("now");
    expect(all.backup).toEqual({ atMs: null, level: "soon" });
  });

  it("reports no disk when the processes store no data", () => {
    expect(looked({ diskFreeBytes: null, diskTotalBytes: null }).disk).toBeNull();
  });
});
