export interface LdapStatus {
  readonly configured: boolean;
  readonly url?: string;
  /** Whether a sync or dry run is in progress. */
  readonly running?: boolean;
  readonly lastSync?: LdapSyncReport;
  readonly lastDryRun?: LdapSyncReport;
}

export interface LdapTestResult {
  readonly ok: boolean;
  readonly steps: readonly {
    readonly name: "connect" | "tls" | "bind" | "users" | "groups";
    readonly ok: boolean;
    /** Whether the step succeeded with a risk. */
    readonly warning?: boolean;
    /** The result, or what failed and how to fix it. */
    readonly detail: string;
  }[];
}

export interface LdapSyncRequest {
  /** Reports the changes without applying them. */
  readonly dryRun?: boolean | undefined;
  /** Ignores the deactivation threshold. */
  readonly force?: boolean | undefined;
}

export interface LdapSyncReport {
  /** `stopped` means that the sync exceeded the deactivation threshold. */
  readonly state: "done" | "stopped" | "failed";
  readonly finishedAt: string;
  readonly error?: string;
  readonly users: Readonly<Record<"created" | "updated" | "deactivated" | "reactivated", number>>;
  readonly groups: Readonly<Record<"created" | "updated" | "deleted", number>>;
  /** The first 100 changes. */
  readonly changes: readonly string[];
  /** The first 100 of the `problemsCount` problems with individual directory entries. */
  readonly problems: readonly { readonly dn: string; readonly detail: string }[];
  readonly problemsCount: number;
}
