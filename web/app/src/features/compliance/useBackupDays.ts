import type { AdminApi } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";

const DAY_MS = 86_400_000;

/**
 * Returns the age of the oldest backup in days, rounded up. Deleted data remains in backups for
 * that long.
 */
export function useBackupDays(admin: AdminApi): number | undefined {
  return useLoad(
    async (signal) => {
      const { timestamp, processes } = await admin.metrics(undefined, { signal });
      const oldest = processes.flatMap(({ oldestBackupAt }) => oldestBackupAt ?? []).sort()[0];
      return oldest === undefined
        ? undefined
        : Math.max(1, Math.ceil((Date.parse(timestamp) - Date.parse(oldest)) / DAY_MS));
    },
    [admin],
  ).value;
}
