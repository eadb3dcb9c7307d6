import { type KodamaApi, ProblemError } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { syncLocale } from "./syncLocale";

test("reports the locale only after a change or a failure", async () => {
  const options = Intl.DateTimeFormat().resolvedOptions();
  const device = vi.spyOn(Intl.DateTimeFormat.prototype, "resolvedOptions");
  const setLocale = vi
    .fn()
    .mockRejectedValueOnce(new Error("offline"))
    .mockResolvedValue(undefined);

  for (const timeZone of ["Asia/Tokyo", "Asia/Tokyo", "Asia/Tokyo", "Europe/Berlin"]) {
    device.mockReturnValue({ ...options, timeZone });
    await syncLocale({ setLocale } as unknown as KodamaApi, "1", "ja");
  }

  expect(setLocale.mock.calls).toEqual([
    ["ja", "Asia/Tokyo"],
    ["ja", "Asia/Tokyo"],
    ["ja", "Europe/Berlin"],
  ]);
  device.mockRestore();
});

test("ends with the language that was chosen last", async () => {
  const setLocale = vi.fn().mockResolvedValue(undefined);
  const choose = (language: "en" | "ja") =>
    syncLocale({ setLocale } as unknown as KodamaApi, "2", language);

  await choose("ja");
  await Promise.all([choose("en"), choose("ja")]);

  expect(setLocale.mock.calls.map(([language]) => language)).toEqual(["ja", "en", "ja"]);
});

test("stores the language if the server does not know the time zone", async () => {
  const api = {
    setLocale: vi.fn().mockRejectedValue(new ProblemError(422, "invalid", "time_zone", undefined)),
    changeEmailNotificationSettings: vi.fn().mockResolvedValue(undefined),
  };

  await syncLocale(api as unknown as KodamaApi, "3", "ja");
  await syncLocale(api as unknown as KodamaApi, "3", "ja");

  expect(api.changeEmailNotificationSettings.mock.calls).toEqual([[{ language: "ja" }]]);
});
