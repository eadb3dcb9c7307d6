import type { PageRange } from "../../http/types.js";

/** The server settings that administrators can change. */
export interface EditableSettings {
  /** The server name that invitations show. */
  readonly name: string;
  /** The registration policy. `closed` disables registration, even with an invitation. */
  readonly registration: "open" | "invite" | "closed";
  readonly invites: "admins" | "members";
  readonly emoji: "admins" | "members";
  /** How long a message can be edited, in seconds; 0 means no limit. */
  readonly editWindowS: number;
  /** In bytes. */
  readonly maxFileSize: number;
  /** The default message retention of rooms, in days; 0 means forever. */
  readonly retentionDays: number;
  /** Whether only administrators, or room owners too, can override the retention of a room. */
  readonly roomRetention: "admins" | "owners";
  /**
   * With open registration, the domains in which new users must verify an email address. If empty,
   * no address is required.
   */
  readonly emailDomains: readonly string[];
  /** The storage quota of the server, in bytes; 0 means no limit. */
  readonly fileQuota: number;
  /** The storage quota of each user, in bytes. */
  readonly fileQuotaPerPerson: number;
  /** Up to 1,000 words that messages must not contain. Older servers omit the field. */
  readonly blockedWords?: readonly string[];
  /** Whether the server fetches link previews. Older servers omit the field. */
  readonly linkPreviews?: boolean;
  /** Whether clients may store messages on the device. Older servers omit the field. */
  readonly offlineStorage?: boolean;
  /** The days after which audit log entries expire; 0 means never. Older servers omit the field. */
  readonly auditRetentionDays?: number;
  /** The URL of external meetings, in which `{id}` becomes a random id. `""` removes it. */
  readonly meetingUrlTemplate?: string;
}

export interface ServerSettings extends EditableSettings {
  /** The wire names of the settings that are fixed by the configuration file or the environment. */
  readonly fixed?: readonly string[];
}

/** An audit log entry: an administrative action, a sign-in or a rejected attempt. */
export interface AuditEntry {
  readonly timestamp: string;
  /** The acting user; null if the request was not authenticated. */
  readonly userId: string | null;
  /** The API key or the command that performed the action. */
  readonly application?: string;
  /** For example `settings_changed`. Later servers may add actions. */
  readonly action: string;
  /**
   * The id of the affected object, or its name if it has no id. Empty if the target is the server.
   */
  readonly target: string;
  readonly address: string;
  readonly detail?: string;
  /** The endpoint, Slack method or command, such as `POST /auth/login`. */
  readonly operation?: string;
  /** The administrator who issued the acting user's token. */
  readonly issuerId?: string;
  /** The affected rooms, with their current names. */
  readonly rooms?: readonly { readonly roomId: string; readonly name?: string }[];
  readonly changes?: readonly AuditChange[];
  /** The number of similar later actions that have no entry of their own. */
  readonly repeats?: number;
  readonly lastRepeatedAt?: string;
}

/** The old and new value of a field. A value is absent if there is none, or if it is not recorded. */
export interface AuditChange {
  readonly field: string;
  readonly before?: string;
  readonly after?: string;
}

/** Filters for the audit log. The default is all entries. */
export interface AuditRange extends PageRange {
  /** Selects entries in which this user is the actor or the target. */
  readonly userId?: string | undefined;
  readonly action?: string | undefined;
  /** Actions to leave out. */
  readonly exclude?: readonly string[] | undefined;
  readonly roomId?: string | undefined;
  /** The time range: `since` is inclusive and `until` is exclusive. */
  readonly since?: string | undefined;
  readonly until?: string | undefined;
}

/** Newest first. `nextCursor` is absent on the last page. */
export interface AuditPage {
  readonly entries: readonly AuditEntry[];
  readonly nextCursor?: string;
}

export interface Stats {
  readonly service: string;
  readonly version: string;
  readonly totalMessages: number;
  readonly activeRooms: number;
  readonly onlineUsers: number;
  readonly connections: number;
  readonly timestamp: string;
}

/** The state of each server process, and recent samples aggregated over all processes. */
export interface Metrics {
  /** The current time on the server. */
  readonly timestamp: string;
  /** The duration of one sample. */
  readonly intervalMs: number;
  readonly processes: readonly ProcessMetrics[];
  /** Oldest first; covers at most the last 15 minutes. */
  readonly samples: readonly MetricsSample[];
}

export interface ProcessMetrics {
  readonly processId: string;
  readonly host: string;
  readonly roles: readonly ("gateway" | "api" | "worker" | (string & {}))[];
  readonly version: string;
  readonly ready: boolean;
  /** The dependencies that do not respond to this process. */
  readonly failing: readonly string[];
  readonly startedAt: string;
  readonly seenAt: string;
  readonly connections: number;
  /** The number of rooms that have a connection to this process. */
  readonly rooms: number;
  readonly outboxBytes: number;
  /** The number of ingest log partitions that this process consumes. */
  readonly partitions: number;
  /** CPU usage as a fraction of the whole machine, 0 to 1. */
  readonly cpu: number;
  readonly heapUsedBytes: number;
  readonly heapMaxBytes: number;
  /**
   * Free space on the data disk; null if the process stores no data. Older servers omit the disk
   * fields, `certificateEndsAt` and `backupAt`.
   */
  readonly diskFreeBytes?: number | null;
  readonly diskTotalBytes?: number | null;
  /** When the TLS certificate expires; null without TLS. */
  readonly certificateEndsAt?: string | null;
  /** When renewal of that certificate becomes overdue; absent without TLS. */
  readonly certificateOverdueAt?: string;
  /** When the newest backup was created; null if none is known. */
  readonly backupAt?: string | null;
  /** When the oldest remaining backup was created. */
  readonly oldestBackupAt?: string | null;
}

/** One interval, aggregated over all processes: counters for the interval and gauges at its end. */
export interface MetricsSample {
  readonly timestamp: string;
  readonly intervalMs: number;
  readonly accepted: number;
  readonly stored: number;
  readonly duplicate: number;
  /** The number of message copies queued in recipients' outboxes. */
  readonly delivered: number;
  readonly parked: number;
  readonly slowCloses: number;
  readonly reconciled: number;
  /** The number of rejections by error code. The keys are not converted to camelCase. */
  readonly refused: Readonly<Record<string, number>>;
  readonly connections: number;
  readonly outboxBytes: number;
  /** The number of messages that are accepted but not yet durable. */
  readonly windowDepth: number;
  /** The number of messages that are durable but not yet stored. */
  readonly queueDepth: number;
  readonly queueOldestMs: number;
  readonly ingestToAck: LatencyPercentiles | null;
  readonly ackToCommit: LatencyPercentiles | null;
  readonly commitToDelivery: LatencyPercentiles | null;
  readonly commit: LatencyPercentiles | null;
  /** The mean number of messages per transaction. */
  readonly batchMean: number;
  /** The mean number of messages per ingest log frame. */
  readonly frameMean: number;
}

/** The latency of one pipeline step. A sample has null instead if there were no measurements. */
export interface LatencyPercentiles {
  readonly count: number;
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
}

/** The results of the health checks of all processes. */
export interface Health {
  /** Critical problems come first. Empty if all checks pass. */
  readonly problems: readonly HealthProblem[];
}

export interface HealthProblem {
  /** `disk`, `backup`, `certificate`, `jobs`, `email`, `directory`, `search` or a later addition. */
  readonly check: string;
  /** Identifies the problem, such as `disk_low`. */
  readonly code: string;
  readonly severity: "warning" | "critical";
  readonly processId: string;
  readonly since: string;
  readonly summary: string;
  /** Figures or names. May be empty. */
  readonly detail: string;
  /** An error message in English. May be empty. */
  readonly cause: string;
  /** Settings and commands are in backticks. */
  readonly remedy: string;
}

/** One day in UTC. The sizes are absent before the server's first sample. */
export interface UsageDay {
  readonly date: string;
  readonly activeUsers: number;
  readonly messages: number;
  readonly fileBytes?: number;
  readonly databaseBytes?: number;
}

export interface UsageStatistics {
  /** Oldest first, ending today. */
  readonly days: readonly UsageDay[];
  /** The distinct active users of the whole period. */
  readonly activeUsers: number;
  /** False while messages remain to be counted. */
  readonly complete: boolean;
}
