import { beforeEach, expect, test, vi } from "vitest";
import { Transport, type WebSocketFinding } from "../../src/connection/transport.js";
import { elapse } from "../fake/clock.js";
import { atEnd } from "../fake/harness.js";

let network: "open" | "rejected" | "hanging" | "silent";
let handshakeMs: number;
let isServerUp: () => boolean;
let welcomeMs: number;

beforeEach(() => {
  [network, handshakeMs, welcomeMs, isServerUp] = ["open", 1, 1, () => true];
});

class Socket {
  onopen?: () => void;
  onmessage?: (event: object) => void;
  onclose?: (event: object) => void;
  readyState = 1;
  readonly close = () => undefined;
  readonly send = () => network === "open" && setTimeout(() => this.onmessage?.({ data: "x" }));

  constructor() {
    if (network === "rejected") {
      setTimeout(() => this.onclose?.({ code: 1006 }));
    } else if (network !== "hanging") {
      setTimeout(() => this.onopen?.(), handshakeMs);
    }
  }
}

const gateway: typeof fetch = async (_, init) => {
  const body = String(init?.body);
  if (body === "") {
    return isServerUp() ? new Response("open id") : new Response("", { status: 503 });
  }
  await elapse(body.startsWith("wait 0") ? welcomeMs : 20_000);
  return new Response("frames 1\nwelcome");
};

function open(finding?: WebSocketFinding) {
  const events = { onOpen: vi.fn(), onMessage: vi.fn(), onClose: vi.fn(), onUpgradable: vi.fn() };
  const options = { url: "ws://localhost/ws", webSocket: Socket as never, fetch: gateway, finding };
  const transport = new Transport({ ...options, ...events }, events);
  atEnd(() => transport.close());
  return { transport, ...events };
}

test("should poll if a WebSocket opens but carries no frames", async () => {
  network = "silent";
  const { transport, onOpen, onMessage, onUpgradable } = open();
  await elapse(2_100);
  expect(transport.isPolling).toBe(true);
  expect(onOpen).toHaveBeenCalledTimes(2);
  expect(onMessage).toHaveBeenCalledWith("welcome");
  expect(onUpgradable).not.toHaveBeenCalled();
  network = "open";
  await elapse(16_000);
  expect(onUpgradable).toHaveBeenCalled();
});

test("should wait for a slow welcome without opening a polling session", async () => {
  isServerUp = vi.fn(() => true);
  const { transport, onOpen } = open();
  await elapse(10_000);
  expect(onOpen).toHaveBeenCalledOnce();
  expect(transport.isPolling).toBe(false);
  expect(isServerUp).not.toHaveBeenCalled();
});

test("should keep a silent WebSocket if HTTP fails too", async () => {
  [network, isServerUp] = ["silent", () => false];
  const { transport, onOpen, onClose } = open();
  await elapse(10_000);
  expect(onOpen).toHaveBeenCalledOnce();
  expect(onClose).not.toHaveBeenCalled();
  expect(transport.isPolling).toBe(false);
});

test.each(["rejected", "hanging"] as const)("should poll while WebSocket is %s", async (block) => {
  network = block;
  const { transport, onMessage, onUpgradable } = open();
  await elapse(2_000);
  expect(onMessage).toHaveBeenCalledWith("welcome");
  expect(onUpgradable).not.toHaveBeenCalled();
  network = "open";
  await elapse(8_000);
  expect(onUpgradable).toHaveBeenCalled();
  expect(transport.finding).toBe("works");
});

test("should report an outage as a closed connection", async () => {
  [network, isServerUp] = ["rejected", () => false];
  const { onOpen, onClose } = open();
  await elapse(10);
  expect(onClose).toHaveBeenCalledExactlyOnceWith(1006, "closed");
  expect(onOpen).not.toHaveBeenCalled();
});

test("should use WebSocket if the server starts between the two attempts", async () => {
  network = "rejected";
  isServerUp = () => {
    network = "open";
    return true;
  };
  const { transport, onOpen } = open();
  await elapse(2_000);
  expect(onOpen).toHaveBeenCalledOnce();
  expect(transport.isPolling).toBe(false);
});

test("should move to a slow WebSocket once, and only after the welcome", async () => {
  [handshakeMs, welcomeMs] = [2_000, 1_000];
  const first = open();
  await elapse(2_200);
  expect(first.onUpgradable).not.toHaveBeenCalled();
  await elapse(500);
  expect(first.onUpgradable).toHaveBeenCalled();
  const second = open(first.transport.finding);
  await elapse(2_200);
  expect(second.onOpen).toHaveBeenCalledOnce();
  expect(second.transport.isPolling).toBe(false);
});

test.each([
  ["silent", true],
  ["open", false],
] as const)("after a silent WebSocket, should poll if the next is %s: %s", async (next, polls) => {
  network = "silent";
  const first = open();
  await elapse(10);
  first.transport.close();
  network = next;
  const second = open(first.transport.finding);
  await elapse(1_000);
  expect(second.onOpen).toHaveBeenCalledOnce();
  expect(second.transport.isPolling).toBe(polls);
});
