export const worker = self as unknown as ServiceWorkerGlobalScope;

/** The base path, if the app is served under a subpath. */
export const BASE = worker.location.pathname.replace(/\/sw\.js$/, "");

/** Requests a `sync` event for when the device is online. Only Chromium has Background Sync. */
export async function retryWhenOnline(tag: "replies" | "subscription"): Promise<void> {
  const { sync } = worker.registration as { sync?: { register(tag: string): Promise<void> } };
  await sync?.register(tag).catch(() => undefined); // The next page load retries as well.
}
