import type { AdminApi } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";

const DAY_S = 86_400;

/**
 * Returns for how many days deleted data remains in backups. That is unknown if another tool
 * deletes the backups, or if the server has kept one for longer than `backup.keep`.
 */
export function useBackupDays(admin: AdminApi): number | undefined {
  return useLoad(
    async (signal) => {
      const { timestamp, processes } = await admin.metrics(undefined, { signal });
      const { backupKeepS, oldestBackupAt } = processes.find((each) => each.backupKeepS) ?? {};
      const ageS = (Date.parse(timestamp) - Date.parse(oldestBackupAt ?? timestamp)) / 1000;
      // Expired backups are deleted once a day.
      return backupKeepS && ageS <= backupKeepS + DAY_S
        ? Math.ceil(backupKeepS / DAY_S)
        : undefined;
    },
    [admin],
  ).value;
}
