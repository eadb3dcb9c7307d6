import { WORKER_CACHE } from "@kodama/ui/browser";

/*
 * The data that pages and the service worker exchange. It is kept in Cache Storage, because a worker
 * has no `localStorage`, and is deleted at sign-out.
 */

const DEVICE_KEY = "/push-device";
const SHARE_KEY = "/share";

/** This browser's registration for push notifications. */
export interface PushDevice {
  readonly userId: string;
  readonly deviceId: string;
  readonly language: string;
}

export async function storePushDevice(device: PushDevice): Promise<void> {
  await (await caches.open(WORKER_CACHE)).put(DEVICE_KEY, new Response(JSON.stringify(device)));
}

export function loadPushDevice(): Promise<PushDevice | undefined> {
  return load(DEVICE_KEY, (stored) => stored.json());
}

/** Replaces the stored share with the form that the system posted to the Web Share Target. */
export async function storeShare(request: Request): Promise<void> {
  await clearShare();
  await (await caches.open(WORKER_CACHE)).put(SHARE_KEY, new Response(await request.formData()));
}

export function loadShare(): Promise<FormData | undefined> {
  return load(SHARE_KEY, (stored) => stored.formData());
}

export async function clearShare(): Promise<void> {
  await (await caches.open(WORKER_CACHE)).delete(SHARE_KEY);
}

async function load<T>(
  key: string,
  read: (stored: Response) => Promise<T>,
): Promise<T | undefined> {
  try {
    const stored = await caches.match(key, { cacheName: WORKER_CACHE });
    return stored && (await read(stored));
  } catch {
    return undefined; // Cache Storage needs HTTPS, and the user can disable it.
  }
}
