import { useEffect } from "react";
import type { LoadState } from "./useLoad";

/** Repeats a request `intervalMs` after each result while the page is visible. */
export function usePolling({ loading, reload }: LoadState, intervalMs: number | undefined): void {
  useEffect(() => {
    if (loading || intervalMs === undefined) {
      return;
    }
    const timer = setInterval(() => document.visibilityState === "visible" && reload(), intervalMs);
    return () => clearInterval(timer);
  }, [loading, reload, intervalMs]);
}
