import { EventEmitter } from "node:events";
import type { JoinOptions } from "@kodama/chat/calls";
import {
  type JoinedCall,
  type KodamaClient,
  NetworkError,
  ProblemError,
  type RoomCall,
} from "@kodama/client";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { createStore } from "zustand";
import { MediaCall } from "./mediaCall";
import { JOIN_TIMEOUT_MS, RETRY_MS } from "./membership";

const SELF = { sessionId: "s1", userId: "ann" };
const JOINED: JoinedCall = { callId: "c", participants: [SELF], iceServers: [] };
const FRAME: RoomCall = { roomId: "r", callId: "c", state: "active", participants: [SELF] };

function observable(value: object) {
  const store = createStore(() => value);
  const set = (next: object) => store.setState(next, true);
  return { get: store.getState, set, subscribe: store.subscribe };
}

const events = new EventEmitter();
const connection = observable({});
const frames = new Map<string, RoomCall>();
const [join, leave, getUserMedia] = [vi.fn(), vi.fn(), vi.fn()];
const capturing = new Set<{ enabled: boolean; onended(): void }>();

const problem = (status: number, code: string) => new ProblemError(status, code, "", undefined);
const advance = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const inOneSecond = (value: () => unknown) => () =>
  new Promise((resolve) => setTimeout(() => resolve(value()), 1_000));

function openDevice() {
  const track = {
    enabled: true,
    onended() {},
    getSettings: () => ({}),
    stop: (): boolean => capturing.delete(track),
  };
  capturing.add(track);
  return { getTracks: () => [track] };
}

class SilentAudio {
  createMediaStreamSource = () => ({ connect() {}, disconnect() {} });
  getFloatTimeDomainData() {}
  close() {}
}

async function start(options: Partial<JoinOptions> = {}): Promise<MediaCall> {
  const client = {
    api: { calls: { join, leave } },
    calls: observable(frames),
    connection,
    on: (event: string, listener: () => void) => {
      events.on(event, listener);
      return () => events.off(event, listener);
    },
    signal() {},
    reconnectNow() {},
  };
  const call = new MediaCall(client as unknown as KodamaClient, { roomId: "r", ...options });
  onTestFinished(() => call.leave());
  await advance();
  return call;
}

function expectEnded(call: MediaCall, failure?: string): void {
  expect(call.state.getState()).toMatchObject({ phase: "ended", failure });
  expect(capturing.size).toBe(0);
  expect(vi.getTimerCount()).toBe(0);
}

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  vi.stubGlobal("isSecureContext", true);
  vi.stubGlobal("RTCPeerConnection", class {});
  vi.stubGlobal("AudioContext", SilentAudio);
  vi.stubGlobal("AnalyserNode", SilentAudio);
  vi.stubGlobal("navigator", {
    mediaDevices: { getUserMedia, enumerateDevices: async () => [], addEventListener() {} },
  });
  connection.set({ status: "online", sessionId: "s1" });
  frames.clear();
  join.mockReset().mockResolvedValue(JOINED);
  leave.mockReset().mockResolvedValue(undefined);
  getUserMedia.mockReset().mockImplementation(async () => openDevice());
});
afterEach(() => vi.useRealTimers());

test.each([
  ["isSecureContext", "insecure"],
  ["RTCPeerConnection", "unsupported"],
])("fails without %s", async (name, failure) => {
  vi.stubGlobal(name, undefined);
  expectEnded(await start(), failure);
});

test.each([
  ["NotAllowedError", "denied"],
  ["NotFoundError", "missing"],
  ["NotReadableError", "busy"],
])("joins muted if the microphone fails with %s", async (name, reason) => {
  getUserMedia.mockRejectedValue(new DOMException("", name));
  expect((await start()).state.getState()).toMatchObject({
    phase: "joined",
    self: { muted: true },
    problem: { source: "microphone", reason },
  });
  expect(getUserMedia).toHaveBeenCalledOnce();
});

test("holds a wake lock during the call, and again after the page was hidden", async () => {
  const release = vi.fn(async () => undefined);
  const request = vi.fn(async () => ({ release }));
  Object.assign(navigator, { wakeLock: { request } });
  const visibility = vi.spyOn(document, "visibilityState", "get");
  onTestFinished(() => visibility.mockRestore());
  const become = (state: DocumentVisibilityState) => {
    visibility.mockReturnValue(state);
    document.dispatchEvent(new Event("visibilitychange"));
  };
  const call = await start();
  become("hidden");
  expect(request).toHaveBeenCalledOnce();
  expect(release).not.toHaveBeenCalled();

  become("visible");
  call.leave(); // before the browser has granted the second lock
  become("visible");
  await advance();
  expect(request).toHaveBeenCalledTimes(2);
  expect(release).toHaveBeenCalledTimes(2);
});

test.each([
  [409, "call_full", "full"],
  [403, "not_allowed", "not_allowed"],
  [404, "not_found", "gone"],
  [429, "rate_limited", "unavailable"],
])("releases the devices after %i %s", async (status, code, failure) => {
  join.mockRejectedValue(problem(status, code));
  expectEnded(await start({ camera: true }), failure);
});

test("gives up if the server stays unreachable", async () => {
  connection.set({ status: "waiting" });
  const call = await start();
  await advance(JOIN_TIMEOUT_MS);
  expectEnded(call, "unavailable");
});

test.each([
  ["the call ends", () => events.emit("call", { ...FRAME, state: "ended" }), "gone"],
  ["the user is removed", () => events.emit("room", { roomId: "r", change: "removed" }), "gone"],
  ["the user signs out", () => connection.set({ status: "stopped" }), undefined],
])("releases the devices when %s", async (_, cause, failure) => {
  const call = await start({ camera: true });
  expect(capturing.size).toBe(2);
  cause();
  expectEnded(call, failure);
});

test("releases a microphone that is allowed after hanging up", async () => {
  getUserMedia.mockImplementation(inOneSecond(openDevice));
  const call = await start();
  call.leave();
  await advance(1_000);
  expectEnded(call);
  expect(join).not.toHaveBeenCalled();
});

test("leaves after a pending join, and retries the request", async () => {
  join.mockImplementation(inOneSecond(() => JOINED));
  leave.mockRejectedValueOnce(new NetworkError());
  const call = await start();
  call.leave();
  await advance(999);
  expect(leave).not.toHaveBeenCalled();
  await advance(1 + RETRY_MS);
  expect(leave.mock.calls).toEqual(Array(2).fill(["r", "s1"]));
  expectEnded(call);
});

test("prefers a frame that overtook the join response", async () => {
  frames.set("r", { ...FRAME, participants: [SELF, { sessionId: "s9", userId: "ken" }] });
  expect((await start()).state.getState().peers).toMatchObject([{ userId: "ken" }]);
});

test("rejoins the same call with a new session, despite temporary errors", async () => {
  const call = await start();
  join.mockRejectedValueOnce(problem(404, "")).mockRejectedValueOnce(problem(422, "invalid"));
  connection.set({ status: "online", sessionId: "s2" });
  await advance(3 * RETRY_MS);
  expect(join.mock.calls.slice(1)).toEqual(
    Array(3).fill(["r", { sessionId: "s2", callId: "c" }, { signal: expect.any(AbortSignal) }]),
  );
  expect(call.state.getState().phase).toBe("joined");
});

test("refreshes TURN credentials at half their lifetime", async () => {
  join.mockResolvedValue({ ...JOINED, iceServers: [{ urls: [], username: "80:ann" }] });
  await start();
  await advance(39_999);
  expect(join).toHaveBeenCalledTimes(1);
  await advance(1);
  expect(join).toHaveBeenCalledTimes(2);
});

test.each([true, false])("keeps no device open in a meeting (requested: %s)", async (meeting) => {
  join.mockResolvedValue({ ...JOINED, meetingUrl: "https://meet.example/1" });
  const call = await start({ meeting });
  expect(call.state.getState().meetingUrl).toBe("https://meet.example/1");
  expect(capturing.size).toBe(0);
});

test("replaces an unplugged microphone with the default one, still muted", async () => {
  const call = await start();
  call.setMuted(true);
  call.selectDevice("microphone", "headset");
  await advance();
  getUserMedia.mockRejectedValueOnce(new DOMException("", "OverconstrainedError"));
  [...capturing][0]?.onended();
  await advance();

  const asked = getUserMedia.mock.calls.map(([{ audio }]) => audio.deviceId?.exact);
  expect(asked).toEqual([undefined, "headset", "headset", undefined]);
  expect([...capturing]).toMatchObject([{ enabled: false }]);
});

test("continues muted without a microphone, and reopens it on unmute", async () => {
  const call = await start();
  getUserMedia.mockRejectedValueOnce(new DOMException("", "NotFoundError"));
  [...capturing][0]?.onended();
  await advance();
  expect(call.state.getState()).toMatchObject({
    self: { muted: true },
    problem: { source: "microphone", reason: "missing" },
  });

  call.setMuted(false);
  await advance();
  expect(call.state.getState().problem).toBeUndefined();
  expect([...capturing]).toMatchObject([{ enabled: true }]);
});
