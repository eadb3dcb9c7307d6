import type { StoredFiles } from "@kodama/client";
import type { Process } from "./metrics";

/** The urgency of an action: none needed, soon, or immediately. */
export type Level = "good" | "soon" | "now";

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

const DAY_MS = 86_400_000;
/** The same thresholds as the server's own warnings. */
const LOW_DISK = 0.1;
const FULL_DISK = 16 * 1024 * 1024;
/** The fraction of the file quota that triggers a warning, as in the alert rule. */
const QUOTA_WARNING_RATIO = 0.9;
/** For servers of an earlier release, which do not report when renewal is overdue. */
const CERTIFICATE_DAYS = 30;
const BACKUP_DAYS = 2;

export function maintenanceStatus(processes: readonly Process[], nowMs: number): MaintenanceStatus {
  const disks = processes.flatMap(({ diskFree, diskTotal }) =>
    diskFree === null || !diskTotal ? [] : [{ free: diskFree, total: diskTotal }],
  );
  const [disk] = disks.sort((a, b) => a.free / a.total - b.free / b.total);
  const backups = processes.flatMap(({ backupAtMs }) => backupAtMs ?? []);
  return {
    disk: disk === undefined ? null : { ...disk, level: diskLevel(disk.free, disk.total) },
    versions: [...new Set(processes.map((process) => process.version))].filter(Boolean).sort(),
    certificate: certificate(processes, nowMs),
    backup: backup(backups.length === 0 ? null : Math.max(...backups), nowMs),
  };
}

function diskLevel(free: number, total: number): Level {
  return free < FULL_DISK ? "now" : free < total * LOW_DISK ? "soon" : "good";
}

/** Returns the status of total file storage relative to its quota. */
export function filesLevel({ filesBytes, quota }: StoredFiles): Level {
  const share = quota === undefined ? 0 : filesBytes / quota;
  return share >= 1 ? "now" : share > QUOTA_WARNING_RATIO ? "soon" : "good";
}

function certificate(processes: readonly Process[], nowMs: number) {
  const ends = processes.flatMap(({ certificateEndsAtMs }) => certificateEndsAtMs ?? []);
  if (ends.length === 0) {
    return null;
  }
  const endsAtMs = Math.min(...ends);
  const isOverdue = processes.some(
    ({ certificateEndsAtMs: end, certificateOverdueAtMs: overdue }) =>
      end !== null && nowMs > (overdue ?? end - CERTIFICATE_DAYS * DAY_MS),
  );
  const level: Level = nowMs > endsAtMs ? "now" : isOverdue ? "soon" : "good";
  return { endsAtMs, level };
}

function backup(atMs: number | null, nowMs: number) {
  const level: Level = atMs === null || nowMs - atMs > BACKUP_DAYS * DAY_MS ? "soon" : "good";
  return { atMs, level };
}
