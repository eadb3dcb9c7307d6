import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { anySignal } from "../../src/http/signals.js";

beforeEach(() => void vi.stubGlobal("AbortSignal", {}));
afterEach(() => void vi.unstubAllGlobals());

test("combines signals in a browser without AbortSignal.any", () => {
  const [first, second] = [new AbortController(), new AbortController()];
  const combined = anySignal([first.signal, second.signal]);
  expect(combined.aborted).toBe(false);

  second.abort("timeout");
  expect(combined.reason).toBe("timeout");
  expect(anySignal([first.signal, second.signal]).reason).toBe("timeout");
});
