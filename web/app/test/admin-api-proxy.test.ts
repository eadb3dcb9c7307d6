import type { AdminApi as RealAdminApi } from "@kodama/client";
import { expect, expectTypeOf, test, vi } from "vitest";
import { AdminApi } from "../build/admin-api-proxy";

type Results<T> = {
  [K in keyof T]: T[K] extends (...args: never[]) => infer R ? R : Results<T[K]>;
}[keyof T];

test("forwards calls to the administration API, whose methods all return promises", async () => {
  expectTypeOf<Results<RealAdminApi>>().toExtend<Promise<unknown>>();
  const get = vi.fn(async () => "response");
  const admin = AdminApi({ get } as never) as RealAdminApi;

  expect(admin.ldap === Reflect.get(admin, "ldap")).toBe(true);
  expect(await admin.ldap.status()).toBe("response");
  await admin.health("ja");
  expect(get).toHaveBeenLastCalledWith("/admin/health?language=ja", undefined);
});
