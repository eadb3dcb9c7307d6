import { WORKER_CACHE } from "@kodama/ui/browser";

/*
 * Passes a notification's Answer action from the service worker to a page. It is not part of the
 * page's URL, so that no link can turn on the microphone.
 */

const KEY = "/call-answer";

/** A page that opens later than this was not opened by the action. */
const LIFETIME_MS = 60_000;

export interface CallAnswer {
  readonly roomId: string;
  readonly callId: string;
}

export async function storeCallAnswer({ roomId, callId }: CallAnswer): Promise<void> {
  const stored = JSON.stringify({ roomId, callId, expiresAtMs: Date.now() + LIFETIME_MS });
  await (await caches.open(WORKER_CACHE)).put(KEY, new Response(stored));
}

/** Removes and returns the stored answer. Of several pages, only one receives it. */
export async function takeCallAnswer(): Promise<CallAnswer | undefined> {
  try {
    const stored = await (await caches.match(KEY, { cacheName: WORKER_CACHE }))?.json();
    const isTaken = stored && (await (await caches.open(WORKER_CACHE)).delete(KEY));
    return isTaken && Date.now() < stored.expiresAtMs ? stored : undefined;
  } catch {
    return undefined; // Cache Storage needs HTTPS, and the user can disable it.
  }
}
