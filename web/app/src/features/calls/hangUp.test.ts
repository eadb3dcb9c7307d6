import { createChatStore } from "@kodama/chat";
import type { CallSnapshot, RemoteParticipant } from "@kodama/chat/calls";
import { member, OTHER, room, SELF } from "@kodama/chat/testing";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createStore } from "zustand";
import { hangUpWhenAlone, RING_MS, watchDecline } from "./hangUp";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function watch(directPeerId: string | undefined, initial: Partial<CallSnapshot> = {}) {
  const state = createStore(() => ({}) as CallSnapshot);
  const leave = vi.fn();
  hangUpWhenAlone({ state, leave }, () => directPeerId);
  state.setState({ phase: "joined", peers: [], ...initial });
  const setPeers = (...userIds: string[]) =>
    state.setState({ peers: userIds.map((userId) => ({ userId }) as RemoteParticipant) });
  return { leave, setPeers };
}

test("an unanswered direct call ends when it stops ringing, also if the caller joined twice", () => {
  const { leave, setPeers } = watch("ken");
  vi.advanceTimersByTime(RING_MS - 1);
  setPeers("self");
  expect(leave).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(leave).toHaveBeenCalledOnce();
});

test("an answered direct call ends when the other user's last device leaves", () => {
  const { leave, setPeers } = watch("ken");
  setPeers("ken", "ken");
  setPeers("ken");
  vi.advanceTimersByTime(RING_MS);
  expect(leave).not.toHaveBeenCalled();
  setPeers();
  expect(leave).toHaveBeenCalledOnce();
});

test.each([
  ["a group call", undefined, {}],
  ["a meeting", "ken", { meetingUrl: "https://meet.example/1" }],
  ["a call that waits for microphone access", "ken", { phase: "joining" }],
] as const)("%s continues without other participants", (_, peerId, initial) => {
  const { leave } = watch(peerId, initial);
  vi.advanceTimersByTime(RING_MS);
  expect(leave).not.toHaveBeenCalled();
});

test.each([
  ["a direct call", room({ peer: member(OTHER) }), "c", 1],
  ["an earlier direct call", room({ peer: member(OTHER) }), "old", 0],
  ["a group call", room(), "c", 0],
])("a decline of %s that overtakes the join response", (_, known, callId, hangUps) => {
  const state = createStore(() => ({ phase: "joining" }) as CallSnapshot);
  const store = createChatStore(member(SELF));
  const onDeclined = vi.fn();
  watchDecline({ state, roomId: "r1" }, store, onDeclined);
  store.setState({
    rooms: new Map([["r1", known]]),
    calls: new Map([
      ["r1", { roomId: "r1", callId, state: "ringing", participants: [], declinedBy: [OTHER] }],
    ]),
  });
  state.setState({ phase: "joined", callId: "c" });
  state.setState({ peers: [] });
  expect(onDeclined).toHaveBeenCalledTimes(hangUps);
});
