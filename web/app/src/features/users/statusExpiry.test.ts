import { expect, it } from "vitest";
import { expiryTime } from "./statusExpiry";

const at = (day: number, hour: number) => new Date(2026, 4, day, hour);

it("ends a day at midnight and a week before Monday", () => {
  const monday = at(4, 10);
  expect(expiryTime("30m", monday)).toBe(new Date(2026, 4, 4, 10, 30).toISOString());
  expect(expiryTime("today", monday)).toBe(at(5, 0).toISOString());
  expect(expiryTime("week", monday)).toBe(at(11, 0).toISOString());
  expect(expiryTime("week", at(10, 23))).toBe(at(11, 0).toISOString());
  expect(expiryTime("never", monday)).toBeUndefined();
});
