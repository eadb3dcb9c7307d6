import { expect, test } from "vitest";
import { fieldsOf, presetTime, resolveTime } from "./localTime";

const NEW_YORK = "America/New_York";

test.each([
  [NEW_YORK, "2027-03-14", "02:30", "2027-03-14T03:30-04:00"],
  ["Australia/Lord_Howe", "2027-10-03", "02:15", "2027-10-03T02:45+11:00"],
])("moves a skipped time forward in %s", (zone, date, time, at) => {
  expect(resolveTime({ date, time }, zone)).toEqual({ kind: "skipped", at: new Date(at) });
});

test("returns both occurrences of a repeated time", () => {
  expect(resolveTime({ date: "2027-11-07", time: "01:30" }, NEW_YORK)).toEqual({
    kind: "repeated",
    at: new Date("2027-11-07T01:30-04:00"),
    again: new Date("2027-11-07T01:30-05:00"),
  });
});

test.each([
  ["", "09:00"],
  ["2027-01-01", ""],
  ["2027-02-30", "09:00"],
  ["20270-01-01", "09:00"],
])("rejects the date %j with the time %j", (date, time) => {
  expect(resolveTime({ date, time }, NEW_YORK)).toBeUndefined();
});

test.each([
  ["tomorrow", "2027-03-13T23:30-05:00", "2027-03-14T09:00-04:00"],
  ["tomorrow", "2027-11-07T00:30-04:00", "2027-11-08T09:00-05:00"],
  ["hour", "2027-11-07T01:30-04:00", "2027-11-07T01:30-05:00"],
  ["monday", "2027-03-08T08:00-05:00", "2027-03-15T09:00-04:00"],
  ["monday", "2027-03-14T22:00-04:00", "2027-03-15T09:00-04:00"],
] as const)("the preset %s at %s is %s", (preset, now, at) => {
  expect(presetTime(preset, new Date(now), NEW_YORK)).toEqual(new Date(at));
});

test.each(["Europe/Berlin", "Asia/Kathmandu"])("every time survives a round trip in %s", (zone) => {
  for (let step = 0; step < 100; step++) {
    const at = new Date(Date.UTC(2027, 9, 30, 12, step * 17));
    expect(Object.values(resolveTime(fieldsOf(at, zone), zone) ?? {})).toContainEqual(at);
  }
});
