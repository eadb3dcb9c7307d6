import { expect, test } from "vitest";
import { nextWorkStart } from "./nextWorkStart";

const HOURS = { days: [1, 2, 3, 4, 5], from: "09:00", to: "18:00", timeZone: "America/New_York" };

test.each([
  [{}, "2027-03-12T08:59-05:00", "2027-03-12T09:00-05:00"],
  [{}, "2027-03-12T18:00-05:00", "2027-03-15T09:00-04:00"],
  [{ days: [5] }, "2027-03-12T23:00-05:00", "2027-03-19T09:00-04:00"],
  [{ days: [7], from: "02:30" }, "2027-03-13T12:00-05:00", "2027-03-14T03:30-04:00"],
  [{}, "2027-03-12T12:00-05:00", undefined],
  [{ timeZone: "Nowhere/City" }, "2027-03-13T12:00Z", undefined],
])("with %j, the next shift after %s starts at %s", (change, now, start) => {
  expect(nextWorkStart({ ...HOURS, ...change }, new Date(now))).toEqual(start && new Date(start));
});
