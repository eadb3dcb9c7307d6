import type { AdminApi } from "@kodama/client";
import { useEffect, useState } from "react";

const DAY_MS = 86_400_000;

/**
 * Returns the age of the oldest backup in days, rounded up. Deleted data remains in backups for
 * that long.
 */
export function useBackupDays(admin: AdminApi): number | undefined {
  const [days, setDays] = useState<number>();
  useEffect(() => {
    admin.metrics().then(
      ({ timestamp, processes }) => {
        const oldest = processes.flatMap(({ oldestBackupAt }) => oldestBackupAt ?? []).sort()[0];
        if (oldest !== undefined) {
          setDays(Math.max(1, Math.ceil((Date.parse(timestamp) - Date.parse(oldest)) / DAY_MS)));
        }
      },
      () => undefined, // the hint is shown without a number
    );
  }, [admin]);
  return days;
}
