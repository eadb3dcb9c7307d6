import type { KodamaApi } from "@kodama/client";
import { afterEach, expect, test, vi } from "vitest";
import { enablePush, renewPush } from "./push";

/** Follows WebKit: without a user gesture, a permission request is denied whatever was granted. */
function safari() {
  const browser = { hasGesture: true, endpoint: "https://push.example/first" };
  const notification = {
    permission: "default",
    requestPermission: async () => {
      if (!browser.hasGesture) {
        return "denied";
      }
      notification.permission = "granted";
      return "granted";
    },
  };
  const pushManager = {
    getSubscription: async () => null,
    subscribe: async () => ({ toJSON: () => ({ endpoint: browser.endpoint }) }),
  };
  vi.stubGlobal("Notification", notification);
  vi.stubGlobal("PushManager", class {});
  vi.stubGlobal("navigator", { serviceWorker: { getRegistration: async () => ({ pushManager }) } });
  return browser;
}

function server() {
  const endpoints: string[] = [];
  const api = {
    pushOffer: async () => ({ vapidPublicKey: "AQID" }),
    subscribeDevice: async (_: string, device: { subscription: { endpoint: string } }) =>
      endpoints.push(device.subscription.endpoint),
  };
  return { api: api as unknown as KodamaApi, endpoints };
}

afterEach(() => {
  vi.unstubAllGlobals();
});

test("Safari renews the subscription without a user gesture", async () => {
  const browser = safari();
  const { api, endpoints } = server();
  expect(await enablePush(api, "1", "en")).toBe("on");

  browser.hasGesture = false;
  browser.endpoint = "https://push.example/second";
  await renewPush(api, "1", "en");

  expect(endpoints).toEqual(["https://push.example/first", "https://push.example/second"]);
});

test("another user of the browser is not subscribed", async () => {
  safari();
  const { api, endpoints } = server();
  await enablePush(api, "1", "en");

  await renewPush(api, "2", "en");

  expect(endpoints).toHaveLength(1);
});
