/**
 * Keeps the screen on until the signal aborts. A phone that locks its screen suspends the call.
 * Browsers release the lock of a hidden page, so it is requested again when the page is shown.
 */
export function keepScreenAwake(signal: AbortSignal): void {
  const acquire = async () => {
    if (document.visibilityState !== "visible") {
      return;
    }
    // The browser refuses the lock in power saving mode. The call works without it.
    const lock = await navigator.wakeLock?.request("screen").catch(() => undefined);
    const release = () => void lock?.release().catch(() => undefined);
    if (signal.aborted) {
      release();
    } else {
      signal.addEventListener("abort", release);
    }
  };
  document.addEventListener("visibilitychange", acquire, { signal });
  void acquire();
}
