import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { whenIdle } from "./whenIdle";

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const neverIdle = (run: () => void, { timeout }: IdleRequestOptions = {}) =>
  timeout && setTimeout(run, timeout);

test.each([
  ["is never idle", neverIdle],
  ["has no idle callbacks", undefined],
])("calls what was not cancelled within a second, in a browser that %s", (_, request) => {
  vi.stubGlobal("requestIdleCallback", request);
  vi.stubGlobal("cancelIdleCallback", clearTimeout);
  const calls: string[] = [];
  whenIdle(() => calls.push("kept"));
  whenIdle(() => calls.push("cancelled"))();

  vi.advanceTimersByTime(1_000);

  expect(calls).toEqual(["kept"]);
});
