import { describe, expect, it } from "vitest";
import { AdminApi, type CallOptions, KodamaApi } from "../../src/index.js";

describe("API methods from mixins", () => {
  it("should be non-enumerable prototype methods, and leave the constructor alone", () => {
    for (const type of [KodamaApi, AdminApi]) {
      expect(Object.getOwnPropertyNames(type.prototype)).toContain("resetPassword");
      expect(Object.keys(type.prototype)).toEqual([]);
      expect(type.prototype.constructor).toBe(type);
    }
  });

  it("should let a subclass override a method", async () => {
    class RenamingApi extends KodamaApi {
      override async me(options?: CallOptions) {
        return { ...(await super.me(options)), displayName: "Renamed" };
      }
    }
    const api = new RenamingApi({ fetch: async () => Response.json({ user_id: "7" }) });

    expect(await api.me()).toEqual({ userId: "7", displayName: "Renamed" });
  });
});
