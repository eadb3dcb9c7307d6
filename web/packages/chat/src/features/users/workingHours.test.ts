import { expect, it } from "vitest";
import { isAtWork, localTimeAt } from "./workingHours";

// A Monday, 09:30 in Tokyo.
const MONDAY = new Date("2026-05-04T00:30:00Z");
const day = { days: [1, 2, 3, 4, 5], from: "09:00", to: "18:00", timeZone: "Asia/Tokyo" };

it("returns the local time in a time zone", () => {
  expect(localTimeAt("Asia/Tokyo", MONDAY)).toEqual({ day: 1, time: "09:30" });
  expect(localTimeAt("America/New_York", MONDAY)).toEqual({ day: 7, time: "20:30" });
  expect(localTimeAt("Nowhere/Land", MONDAY)).toBeUndefined();
});

it("evaluates working hours in the user's time zone", () => {
  expect(isAtWork(day, MONDAY)).toBe(true);
  expect(isAtWork({ ...day, from: "10:00" }, MONDAY)).toBe(false);
  expect(isAtWork({ ...day, days: [2] }, MONDAY)).toBe(false);
  expect(isAtWork({ ...day, timeZone: "America/New_York" }, MONDAY)).toBe(false);
});

it("attributes an overnight shift to the day on which it starts", () => {
  const night = { ...day, days: [7], from: "22:00", to: "10:00" };
  expect(isAtWork(night, MONDAY)).toBe(true);
  expect(isAtWork({ ...night, days: [1] }, MONDAY)).toBe(false);
});
