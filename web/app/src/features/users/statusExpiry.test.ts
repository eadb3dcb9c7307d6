import { expect, it } from "vitest";
import { endOf } from "./statusExpiry";

const at = (day: number, hour: number) => new Date(2026, 4, day, hour);

it("shouldEndDaysAtMidnightAndWeeksBeforeMonday", () => {
  const monday = at(4, 10);
  expect(endOf("30m", monday)).toBe(new Date(2026, 4, 4, 10, 30).toISOString());
  expect(endOf("today", monday)).toBe(at(5, 0).toISOString());
  expect(endOf("week", monday)).toBe(at(11, 0).toISOString());
  expect(endOf("week", at(10, 23))).toBe(at(11, 0).toISOString());
  expect(endOf("never", monday)).toBeUndefined();
});
