import { expect, test } from "vitest";
import source from "../src/sw.js?raw";

interface Card {
  readonly body: string;
  readonly tag: string;
  close(): void;
}

/** Runs the service worker as on iOS, where a notification does not replace one with its tag. */
function iphone() {
  const cards = new Set<Card>();
  const listeners = new Map<string, (event: object) => void>();
  const registration = {
    getNotifications: async ({ tag }: { tag: string }) => [...cards].filter((c) => c.tag === tag),
    showNotification: async (_: string, { body, tag }: Card) => {
      const card: Card = { body, tag, close: () => cards.delete(card) };
      cards.add(card);
    },
  };
  new Function("self", source.replace('"__SHELL__"', "[]"))({
    location: { pathname: "/sw.js" },
    addEventListener: listeners.set.bind(listeners),
    registration,
  });
  const push = (room: string, body: string) =>
    new Promise((waitUntil) => {
      const json = () => ({ title: "Kodama", body, topic: `room-${room}`, room_id: room });
      listeners.get("push")?.({ data: { json }, waitUntil });
    });
  return { registration, push, shown: () => [...cards].map((card) => card.body) };
}

test("a notification replaces the earlier one of its room only", async () => {
  const { push, shown } = iphone();

  await push("1", "first");
  await push("2", "other room");
  await push("1", "second");

  expect(shown()).toEqual(["other room", "second"]);
});

test("pushes that arrive together leave one notification", async () => {
  const { push, shown } = iphone();

  await Promise.all([push("1", "first"), push("1", "second")]);

  expect(shown()).toEqual(["second"]);
});

test("a notification is shown even if the earlier ones cannot be listed", async () => {
  const { registration, push, shown } = iphone();
  registration.getNotifications = () => Promise.reject(new Error("not supported"));

  await push("1", "first");

  expect(shown()).toEqual(["first"]);
});
