/** The expiry options of a status. */
export const EXPIRY_OPTIONS = ["30m", "1h", "4h", "today", "week", "never"] as const;

export type ExpiryOption = (typeof EXPIRY_OPTIONS)[number];

const MINUTE = 60_000;
const MINUTES = { "30m": 30, "1h": 60, "4h": 240 } as const;

/**
 * Returns the expiry time. In local time, a day ends at midnight and a week ends before Monday.
 */
export function expiryTime(until: ExpiryOption, now: Date): string | undefined {
  switch (until) {
    case "never":
      return undefined;
    case "today":
      return midnightAfter(now, 0);
    case "week":
      return midnightAfter(now, (7 - now.getDay()) % 7);
    default:
      return new Date(now.getTime() + MINUTES[until] * MINUTE).toISOString();
  }
}

function midnightAfter(now: Date, days: number): string {
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() + days + 1).toISOString();
}
