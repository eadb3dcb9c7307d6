import type { PageRange } from "../../http/types.js";

/** What administrators choose for everybody on a server. */
export interface EditableSettings {
  /** What the server is called in invitations. */
  readonly name: string;
  /** Who may make an account; `closed` is nobody, not with an invitation either. */
  readonly registration: "open" | "invite" | "closed";
  readonly invites: "admins" | "members";
  readonly emoji: "admins" | "members";
  /** For how many seconds a message can be edited; 0 is always. */
  readonly editWindowS: number;
  /** In bytes. */
  readonly maxFileSize: number;
  /** For how many days messages are kept in rooms without a rule of their own; 0 is for good. */
  readonly retentionDays: number;
  /** Who may give a room a rule of its own: administrators, or its owner too. */
  readonly roomRetention: "admins" | "owners";
  /** Where anybody may register: whose e-mail addresses they have to prove; empty for none. */
  readonly emailDomains: readonly string[];
  /** How many bytes of files the server keeps; 0 is any number. */
  readonly fileQuota: number;
  /** How many of them each person may have sent. */
  readonly fileQuotaPerPerson: number;
}

export interface ServerSettings extends EditableSettings {
  /** Those that only the server's file or environment changes, as the wire spells them. */
  readonly fixed?: readonly string[];
}

/** Something that an administrator did, or somebody who came or was refused. */
export interface AuditEntry {
  readonly timestamp: string;
  /** Who did it; null for nobody who was signed in. */
  readonly userId: string | null;
  /** The API key that it was done with, or the command. */
  readonly application?: string;
  /** Such as `settings_changed`; later servers may know more. */
  readonly action: string;
  /** The id of what it was done to, else a name; empty for the server. */
  readonly target: string;
  readonly address: string;
  readonly detail?: string;
}

/** What is wanted of the log; everything unless said. */
export interface AuditRange extends PageRange {
  /** What this person did, and what was done to them. */
  readonly userId?: string | undefined;
  readonly action?: string | undefined;
  /** The first moment, and the first that is not wanted any more. */
  readonly since?: string | undefined;
  readonly until?: string | undefined;
}

/** The newest first; `nextCursor` is absent on the last page. */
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

/** Every process of a server, and what all of them together did of late. */
export interface Metrics {
  /** The server's clock. */
  readonly timestamp: string;
  /** How long a sample is. */
  readonly intervalMs: number;
  readonly processes: readonly ProcessMetrics[];
  /** Ascending; at most the last quarter of an hour. */
  readonly samples: readonly MetricsSample[];
}

export interface ProcessMetrics {
  readonly processId: string;
  readonly host: string;
  readonly roles: readonly ("gateway" | "api" | "worker" | (string & {}))[];
  readonly version: string;
  readonly ready: boolean;
  /** What does not answer it. */
  readonly failing: readonly string[];
  readonly startedAt: string;
  readonly seenAt: string;
  readonly connections: number;
  /** Rooms with a connection here. */
  readonly rooms: number;
  readonly outboxBytes: number;
  /** Of the ingest log, that it reads. */
  readonly partitions: number;
  /** 0 to 1: its share of the whole machine. */
  readonly cpu: number;
  readonly heapUsedBytes: number;
  readonly heapMaxBytes: number;
  /** Of the disk with the data; null where a process keeps none. Earlier servers do not tell these four. */
  readonly diskFreeBytes?: number | null;
  readonly diskTotalBytes?: number | null;
  /** Last moment of the certificate that the port shows; null without TLS. */
  readonly certificateEndsAt?: string | null;
  /** When renewal of that certificate becomes overdue; absent without TLS. */
  readonly certificateOverdueAt?: string;
  /** When the newest backup was made; null when none is known. */
  readonly backupAt?: string | null;
  /** When the oldest one was made that is still there. */
  readonly oldestBackupAt?: string | null;
}

/** What happened in one interval, in all processes: counts, and levels at its end. */
export interface MetricsSample {
  readonly timestamp: string;
  readonly intervalMs: number;
  readonly accepted: number;
  readonly stored: number;
  readonly duplicate: number;
  /** Copies that were put into the outboxes of recipients. */
  readonly delivered: number;
  readonly parked: number;
  readonly slowCloses: number;
  readonly reconciled: number;
  /** By code, as the server spells it. */
  readonly refused: Readonly<Record<string, number>>;
  readonly connections: number;
  readonly outboxBytes: number;
  /** Accepted, not yet durable. */
  readonly windowDepth: number;
  /** Durable, not yet stored. */
  readonly queueDepth: number;
  readonly queueOldestMs: number;
  readonly ingestToAck: LatencyPercentiles | null;
  readonly ackToCommit: LatencyPercentiles | null;
  readonly commitToDelivery: LatencyPercentiles | null;
  readonly commit: LatencyPercentiles | null;
  /** Messages in one transaction. */
  readonly batchMean: number;
  /** Messages in one frame of the ingest log. */
  readonly frameMean: number;
}

/** How long one step took; null where nothing was measured. */
export interface LatencyPercentiles {
  readonly count: number;
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
}
