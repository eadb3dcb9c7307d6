import type { HealthProblem } from "@kodama/client";
import { describe, expect, it } from "vitest";
import { maintenanceStatus } from "./maintenance";
import { parseMetrics } from "./metrics";

function looked(...processes: readonly Record<string, unknown>[]) {
  return maintenanceStatus(parseMetrics({ processes }).processes, []);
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

  it("reports the fullest disk and all versions", () => {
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
    expect(all.disk).toMatchObject({ free: 9e9 });
    expect(all.versions).toEqual(["1.0", "1.1"]);
  });

  it("takes the levels from the health checks", () => {
    const { processes } = parseMetrics({
      processes: [
        {
          diskFreeBytes: 50e9,
          diskTotalBytes: 100e9,
          certificateEndsAt: "2026-07-01T00:00:00Z",
          backupAt: "2026-05-01T03:00:00Z",
        },
      ],
    });
    const problems = [
      { check: "disk", severity: "warning" },
      { check: "disk", severity: "critical" },
      { check: "backup", severity: "warning" },
    ] as HealthProblem[];

    expect(maintenanceStatus(processes, problems)).toMatchObject({
      disk: { level: "now" },
      backup: { level: "soon" },
      certificate: { level: "good" },
    });
    expect(maintenanceStatus(processes, null).disk?.level).toBe("unknown");
  });

  it("warns if no backup is known", () => {
    expect(looked({}).backup).toEqual({ atMs: null, level: "soon" });
  });

  it("reports no disk when the processes store no data", () => {
    expect(looked({ diskFreeBytes: null, diskTotalBytes: null }).disk).toBeNull();
  });
});
