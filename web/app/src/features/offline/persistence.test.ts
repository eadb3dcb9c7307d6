import type { Chat } from "@kodama/chat";
import { uploadsOf } from "@kodama/chat/attachments";
import { draftsOf } from "@kodama/chat/drafts";
import { expect, onTestFinished, test, vi } from "vitest";
import { createStore } from "zustand";
import { persistencePlugin, UNSENT_GRACE_MS } from "./persistence";

function readable<T>(initial: T) {
  const { getState, setState, subscribe } = createStore(() => initial);
  return { get: getState, set: (value: T) => setState(value, true), subscribe };
}

function start(status: string) {
  vi.useFakeTimers();
  const persist = vi.fn(async () => true);
  vi.stubGlobal("navigator", { onLine: true, storage: { persist } });
  const outbox = readable<{ state: string }[]>([]);
  const client = {
    outbox,
    connection: readable({ status }),
    changes: { pending: readable([]) },
    api: { files: { send: () => new Promise(() => undefined) } },
  };
  const chat = { client, store: createStore(() => ({ self: { userId: "1" } })) } as unknown as Chat;
  const stops = persistencePlugin.start(chat);
  onTestFinished(() => {
    stops.forEach((stop) => void stop());
    vi.useRealTimers();
    vi.unstubAllGlobals();
    localStorage.clear();
  });
  return { chat, outbox, persist };
}

test("does not request persistence for a message that is sent promptly", () => {
  const { outbox, persist } = start("online");
  outbox.set([{ state: "sent" }]);
  outbox.set([{ state: "acked" }]);
  vi.advanceTimersByTime(UNSENT_GRACE_MS);
  expect(persist).not.toHaveBeenCalled();
});

test("requests persistence for a slow upload", () => {
  const { chat, persist } = start("online");
  uploadsOf(chat).add("r1", "r1", [new File(["x"], "x.txt")]);
  vi.advanceTimersByTime(UNSENT_GRACE_MS);
  expect(persist).toHaveBeenCalledOnce();
});

test.each(["message", "draft"])("requests persistence once for a %s while offline", (kind) => {
  const { chat, outbox, persist } = start("waiting");
  expect(persist).not.toHaveBeenCalled();
  for (const text of ["a", "ab"]) {
    if (kind === "draft") {
      draftsOf(chat).put("r1", text);
    } else {
      outbox.set([{ state: "queued" }]);
    }
  }
  expect(persist).toHaveBeenCalledOnce();
});
