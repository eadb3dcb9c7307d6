import { showInChat } from "@kodama/chat/testing";
import { act, screen } from "@testing-library/react";
import { expect, onTestFinished, test, vi } from "vitest";
import { NotificationPrompt } from "./NotificationPrompt";

/** A browser on its first visit. Returns a function that completes the worker's installation. */
function firstVisit(registration: object | undefined): () => void {
  const ready = Promise.withResolvers<object>();
  let current = registration;
  vi.stubGlobal("Notification", { permission: "default" });
  vi.stubGlobal("PushManager", class {});
  Object.defineProperty(navigator, "serviceWorker", {
    configurable: true,
    value: { ready: ready.promise, getRegistration: async () => current },
  });
  onTestFinished(() => {
    Reflect.deleteProperty(navigator, "serviceWorker");
    vi.unstubAllGlobals();
  });
  return () => {
    current = { active: {} };
    ready.resolve(current);
  };
}

test.each([
  ["registered", undefined],
  ["active", { active: null }],
])("offers notifications once the service worker is %s", async (_, registration) => {
  const install = firstVisit(registration);
  await act(async () => void showInChat(<NotificationPrompt />, {}));
  expect(screen.queryByRole("button", { name: "Turn on" })).toBeNull();

  await act(async () => install());

  expect(screen.queryByRole("button", { name: "Turn on" })).not.toBeNull();
});
