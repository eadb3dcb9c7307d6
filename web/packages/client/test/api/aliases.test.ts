import { expect, it } from "vitest";
import { KodamaApi } from "../../src/index.js";
import { OPERATIONS } from "../fake/operations.js";

it("should call the current path of each operation that has a deprecated alias", async () => {
  const requests: [method: string, path: string][] = [];
  const api = new KodamaApi({
    baseUrl: "http://127.0.0.1:1",
    fetch: async (url, init) => {
      requests.push([String(init?.method), String(url).replace(/.*\/v1/, "")]);
      return Response.json({});
    },
  });

  await Promise.all([
    api.askToJoin("a@a.example", "en"),
    api.sendInvites({ emails: [] }),
    api.outgoingWebhooks("1"),
    api.addOutgoingWebhook("1", ""),
    api.confirmOutgoingWebhook("1", "1"),
    api.removeOutgoingWebhook("1", "1"),
    api.failedDeliveries("1", "1"),
    api.retryFailedDeliveries("1", "1"),
    api.access.signInByTwoFactor("", ""),
    api.access.twoFactor(),
    api.access.prepareTwoFactor(""),
    api.access.enableTwoFactor("", ""),
    api.access.disableTwoFactor(""),
    api.admin.disableTwoFactor("1"),
  ]);

  const isCurrent = ([method, path]: [string, string]) =>
    [...OPERATIONS.values()].some(
      (one) => one.method === method && one.path.replace(/\{\w+\}/g, "1") === path,
    );
  expect(requests).toHaveLength(14);
  expect(requests.filter((request) => !isCurrent(request))).toEqual([]);
});
