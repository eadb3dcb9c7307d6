import { KodamaApi } from "@kodama/client";
import { expect, test, vi } from "vitest";
import { deferredApi } from "../src/embedded/deferredApi";

const fetch = async (url: RequestInfo | URL) => Response.json({ url });
const tokens = { accessToken: async () => ({ value: "token", expiresAtMs: undefined }) };
const { admin } = new KodamaApi({ baseUrl: "http://chat.test", fetch, tokens });

test("loads a group only when a method is called, also a nested one", async () => {
  const load = vi.fn(async () => admin);
  const deferred = await Promise.resolve(deferredApi(load));
  const { reports } = deferred;
  expect(load).not.toHaveBeenCalled();

  expect(await deferred.usage(7)).toEqual(await admin.usage(7));
  expect(await reports.list()).toEqual(await admin.reports.list());
});

test("rejects a call if the download fails, and loads again for the next", async () => {
  const load = vi.fn(async () => admin).mockRejectedValueOnce(new TypeError("offline"));
  const deferred = deferredApi(load);

  await expect(deferred.files()).rejects.toThrow("offline");
  expect(await deferred.files()).toEqual({ url: "http://chat.test/api/v1/admin/files" });
});
