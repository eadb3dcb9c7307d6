import { randomUuid } from "../runtime/uuid.js";
import type { Locks } from "./types.js";

/** A device id that is this client's alone, of all clients in this browser. */
export interface Device {
  readonly id: string;
  readonly release: () => void;
}

const STORAGE_KEY = "kodama:device";

/**
 * Claims the tab's device id. It is kept in `sessionStorage`, so that a reload keeps it; but browsers
 * copy that when a tab is duplicated, and two connections of one device would push each other out
 * for ever. So the id belongs to whoever holds its lock, and who cannot get that takes a new id.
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

/** Who holds it owns the device's messages in the outbox. */
export function deviceLock(userId: string, deviceId: string): string {
  return `kodama:device:${userId}:${deviceId}`;
}

function loadDeviceId(): string | undefined {
  try {
    return globalThis.sessionStorage?.getItem(STORAGE_KEY) ?? undefined;
  } catch {
    // Not allowed here, or not there: the id lives as long as the page.
    return undefined;
  }
}

function saveDeviceId(id: string): void {
  try {
    globalThis.sessionStorage?.setItem(STORAGE_KEY, id);
  } catch {
    // As above.
  }
}
