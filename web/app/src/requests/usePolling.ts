import type { Load } from "@kodama/ui/requests";
import { useEffect } from "react";

/** Repeats a request `intervalMs` after each result while the page is visible. */
export function usePolling<T>(
  { value, failure, loading, reload }: Load<T>,
  intervalMs: number | undefined,
): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: each result starts a new interval
  useEffect(() => {
    if (loading || intervalMs === undefined) {
      return;
    }
    const timer = setInterval(() => {
      if (document.visibilityState === "visible") {
        clearInterval(timer);
        void reload();
      }
    }, intervalMs);
    return () => clearInterval(timer);
  }, [value, failure, loading, reload, intervalMs]);
}
