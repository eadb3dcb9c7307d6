import { type Chat, createChatStore } from "@kodama/chat";
import { member, SELF } from "@kodama/chat/testing";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createStore } from "zustand";
import { callsPlugin, OFFLINE_REQUEST_MS, ownCallOf, requestCall } from "./store";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Requests a call whose code never finishes loading. */
function pendingRequest() {
  const state = createStore(() => ({ status: "online" }));
  const connection = { get: state.getState, subscribe: state.subscribe };
  const client = { connection, calls: createStore(() => new Map()) };
  const chat = { client, store: createChatStore(member(SELF)) } as unknown as Chat;
  callsPlugin.start?.(chat);
  requestCall(chat, "7");
  return {
    setStatus: (status: string) => state.setState({ status }),
    request: () => ownCallOf(chat).getState().request,
  };
}

test("a requested call survives a short reconnect while its code loads", () => {
  const { setStatus, request } = pendingRequest();
  setStatus("waiting");
  setStatus("connecting");
  setStatus("online");
  vi.advanceTimersByTime(OFFLINE_REQUEST_MS);
  expect(request()).toMatchObject({ roomId: "7" });
});

test("a requested call is dropped if the client stays offline", () => {
  const { setStatus, request } = pendingRequest();
  setStatus("waiting");
  vi.advanceTimersByTime(OFFLINE_REQUEST_MS - 1);
  setStatus("connecting");
  setStatus("waiting");
  vi.advanceTimersByTime(1);
  expect(request()).toBeUndefined();
});
