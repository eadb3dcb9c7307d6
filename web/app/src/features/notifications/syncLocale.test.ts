import type { KodamaApi } from "@kodama/client";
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
    syncLocale({ setLocale } as unknown as KodamaApi, "1", "ja");
    await Promise.allSettled(setLocale.mock.results.map(({ value }) => value));
  }

  expect(setLocale.mock.calls).toEqual([
    ["ja", "Asia/Tokyo"],
    ["ja", "Asia/Tokyo"],
    ["ja", "Europe/Berlin"],
  ]);
  device.mockRestore();
});
