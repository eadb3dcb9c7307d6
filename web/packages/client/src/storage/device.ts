import { randomUuid } from "../runtime/uuid.js";
import type { Locks } from "./types.js";

/** A device id that no other client in this browser uses. */
export interface Device {
  readonly id: string;
  readonly release: () => void;
}

const STORAGE_KEY = "kodama:device";

/**
 * Claims the tab's device id. The id is stored in `sessionStorage` to survive reloads. Browsers
 * copy that storage to a duplicated tab, and two connections with one id would keep replacing each
 * other. A tab therefore has to hold the id's lock, and generates a new id if it cannot acquire it.
 * Node.js has no window, so its clients do not use the `sessionStorage` that the process shares.
 */
export async function claimDevice(locks: Locks, userId: string, waitMs: number): Promise<Device> {
  const storedId = loadDeviceId();
  if (storedId) {
    const release = await locks.take(deviceLock(userId, storedId), waitMs);
    if (release) {
      return { id: storedId, release };
    }
  }
  for (;;) {
    const id = newDeviceId();
    const release = await locks.take(deviceLock(userId, id), 0);
    if (release) {
      saveDeviceId(id);
      return { id, release };
    }
  }
}

export function newDeviceId(): string {
  return `web-${randomUuid()}`;
}

/** Returns the name of the lock whose holder owns the device's outbox entries. */
export function deviceLock(userId: string, deviceId: string): string {
  return `kodama:device:${userId}:${deviceId}`;
}

function loadDeviceId(): string | undefined {
  try {
    return globalThis.window?.sessionStorage.getItem(STORAGE_KEY) ?? undefined;
  } catch {
    // `sessionStorage` is unavailable, so the id lasts only as long as the page.
    return undefined;
  }
}

function saveDeviceId(id: string): void {
  try {
    globalThis.window?.sessionStorage.setItem(STORAGE_KEY, id);
  } catch {
    // `sessionStorage` is unavailable, so the id lasts only as long as the page.
  }
}
