import { vi } from "vitest";

/** Polls until the assertion passes. `vi.waitFor` alone gives up after one second. */
export function until<T>(assertion: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(assertion, { timeout: 60_000, interval: 5 });
}
