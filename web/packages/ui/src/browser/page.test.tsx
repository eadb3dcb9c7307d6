import { act, renderHook } from "@testing-library/react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { isAttending, usePageActive } from "./page";

const MINUTE = 60_000;
const fire = (event: Event) => act(() => void dispatchEvent(event));
const wait = (minutes: number) => act(() => void vi.advanceTimersByTime(minutes * MINUTE));

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(document, "hasFocus").mockReturnValue(true);
  fire(new Event("focus"));
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  fire(new Event("focus"));
});

test("a page is active until three minutes after the last input", () => {
  const { result } = renderHook(usePageActive);
  wait(2);
  fire(new MouseEvent("pointermove", { screenX: 1 }));
  wait(2);
  expect(result.current).toBe(true);
  wait(1);
  expect(result.current).toBe(false);
  fire(new Event("scroll"));
  fire(new MouseEvent("pointermove", { screenX: 1 }));
  expect(result.current).toBe(false);
  fire(new Event("keydown"));
  expect(result.current).toBe(true);
});

test("the user is away after the computer has slept, and in an unfocused window", () => {
  vi.setSystemTime(Date.now() + 60 * MINUTE);
  expect(isAttending()).toBe(false);
  fire(new Event("focus"));
  expect(isAttending()).toBe(true);
  vi.mocked(document.hasFocus).mockReturnValue(false);
  expect(isAttending()).toBe(false);
});
