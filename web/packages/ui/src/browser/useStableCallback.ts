import { useCallback, useInsertionEffect, useRef } from "react";

/**
 * Returns a stable function that calls the handler of the latest render. Replaces
 * `useEffectEvent`, which React 18 and Next.js 15 lack.
 */
export function useStableCallback<A extends unknown[], R>(handler: (...args: A) => R) {
  const latest = useRef(handler);
  useInsertionEffect(() => {
    latest.current = handler;
  });
  return useCallback((...args: A) => latest.current(...args), []);
}
