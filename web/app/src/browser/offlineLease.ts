import { readStorage, writeStorage } from "@kodama/ui/browser";

/*
 * The offline copy belongs to a lease: a user ID and a random value in `localStorage`. A tab takes the
 * lease when it connects, and every transaction checks it. A purge ends the lease, so a late write of
 * any tab is discarded, and a copy that the browser has failed to delete is never read.
 */

export const OFFLINE_DATABASE = "kodama-offline";
const KEY = "kodama.offline";

/** Returns null unless this browser may have an offline copy. */
export function currentLease(): string | null {
  return readStorage(KEY);
}

export function leaseOf(userId: string): string | undefined {
  const lease = currentLease();
  return lease?.startsWith(`${userId} `) ? lease : undefined;
}

/** Joins or starts the user's lease. Returns undefined if another user has it, or storage is blocked. */
export function takeLease(userId: string): string | undefined {
  writeStorage(KEY, currentLease() ?? `${userId} ${Math.random()}`);
  return leaseOf(userId);
}

export function purgeOfflineCopy(): void {
  writeStorage(KEY, null);
  try {
    indexedDB.deleteDatabase(OFFLINE_DATABASE);
  } catch {
    // Storage is blocked, so there is no copy.
  }
}
