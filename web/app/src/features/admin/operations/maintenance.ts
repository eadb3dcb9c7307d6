import type { HealthProblem, StoredFiles } from "@kodama/client";
import type { Process } from "./metrics";

/** The urgency of an action: none needed, soon, or immediately. */
export type Level = "good" | "soon" | "now" | "unknown";

/** The status of the resources that need regular maintenance. */
export interface MaintenanceStatus {
  /** The fullest disk. Null in a cluster, where the database has separate disks. */
  readonly disk: { readonly free: number; readonly total: number; readonly level: Level } | null;
  /** More than one during an upgrade. */
  readonly versions: readonly string[];
  /** The certificate that expires first. Null if TLS ends at a proxy or is not used. */
  readonly certificate: { readonly endsAtMs: number; readonly level: Level } | null;
  /** `atMs` is null if no backup is known. */
  readonly backup: { readonly atMs: number | null; readonly level: Level };
}

/** The fraction of the file quota that triggers a warning, as in the alert rule. */
const QUOTA_WARNING_RATIO = 0.9;

/** Takes the figures from the processes, and their levels from the server's health checks. */
export function maintenanceStatus(
  processes: readonly Process[],
  problems: readonly HealthProblem[] | null,
): MaintenanceStatus {
  const disks = processes.flatMap(({ diskFree, diskTotal }) =>
    diskFree === null || !diskTotal ? [] : [{ free: diskFree, total: diskTotal }],
  );
  const [disk] = disks.sort((a, b) => a.free / a.total - b.free / b.total);
  const backups = processes.flatMap(({ backupAtMs }) => backupAtMs ?? []);
  const ends = processes.flatMap(({ certificateEndsAtMs }) => certificateEndsAtMs ?? []);
  return {
    disk: disk === undefined ? null : { ...disk, level: levelOf("disk", problems) },
    versions: [...new Set(processes.map((process) => process.version))].filter(Boolean).sort(),
    certificate:
      ends.length === 0
        ? null
        : { endsAtMs: Math.min(...ends), level: levelOf("certificate", problems) },
    backup:
      backups.length === 0
        ? { atMs: null, level: "soon" }
        : { atMs: Math.max(...backups), level: levelOf("backup", problems) },
  };
}

function levelOf(check: string, problems: readonly HealthProblem[] | null): Level {
  if (problems === null) {
    return "unknown";
  }
  const found = problems.filter((problem) => problem.check === check);
  return found.some(({ severity }) => severity === "critical")
    ? "now"
    : found.length > 0
      ? "soon"
      : "good";
}

/** Returns the status of total file storage relative to its quota. */
export function filesLevel({ filesBytes, quota }: StoredFiles): Level {
  const share = quota === undefined ? 0 : filesBytes / quota;
  return share >= 1 ? "now" : share > QUOTA_WARNING_RATIO ? "soon" : "good";
}
