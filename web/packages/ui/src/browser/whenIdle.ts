/** Chromium may begin no idle period until it paints the next frame, which a still page never does. */
const MAX_WAIT_MS = 1_000;
/** Safari has no idle callbacks. */
const FALLBACK_DELAY_MS = 250;

/** Calls a function when the page is idle, or after a second. Returns a function that cancels the call. */
export function whenIdle(run: () => unknown): () => void {
  if (typeof requestIdleCallback === "function") {
    const id = requestIdleCallback(run, { timeout: MAX_WAIT_MS });
    return () => cancelIdleCallback(id);
  }
  const id = setTimeout(run, FALLBACK_DELAY_MS);
  return () => clearTimeout(id);
}
