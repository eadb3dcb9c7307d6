import { expect, test } from "vitest";
import { formatClock } from "./clock";

test.each([
  [-1, "0:00"],
  [59.9, "0:59"],
  [65, "1:05"],
  [3_599, "59:59"],
  [3_600, "1:00:00"],
  [90_061, "25:01:01"],
])("%d seconds are %s", (seconds, text) => {
  expect(formatClock(seconds)).toBe(text);
});
