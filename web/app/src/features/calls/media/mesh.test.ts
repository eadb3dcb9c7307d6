import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Random } from "../../../../../testing/random";
import { Mesh } from "./mesh";
import { CHECK_INTERVAL_MS } from "./peer";
import type { Signal } from "./signals";

let created: FakeConnection[];
let sessions: Map<string, Mesh>;
let isLost: (signal: Signal) => boolean;

/** Enforces the order of offers and answers. Connects when two ends hold each other's description. */
class FakeConnection {
  connectionState = "new";
  signalingState = "stable";
  localDescription: { sdp: string } | undefined;
  remoteSdp = "";
  rounds = 0;
  onconnectionstatechange = () => {};
  readonly #number = created.push(this);

  addTransceiver() {}
  getTransceivers = () => [];
  setConfiguration() {}
  restartIce() {}

  async setLocalDescription() {
    this.localDescription = { sdp: `m=audio\nm=video\nm=video\n${this.#number}.${++this.rounds}` };
    this.signalingState = this.signalingState === "stable" ? "have-local-offer" : "stable";
  }

  async setRemoteDescription({ type, sdp }: { type: string; sdp: string }) {
    if (this.signalingState !== (type === "offer" ? "stable" : "have-local-offer")) {
      throw new Error(`${type} in the state ${this.signalingState}`);
    }
    this.signalingState = type === "offer" ? "have-remote-offer" : "stable";
    this.remoteSdp = sdp;
    const other = open().find((end) => end.localDescription?.sdp === sdp);
    if (type === "answer" && other && other.remoteSdp === this.localDescription?.sdp) {
      this.enter("connected");
      other.enter("connected");
    }
  }

  enter(state: string) {
    this.connectionState = state;
    this.onconnectionstatechange();
  }

  close() {
    this.connectionState = "closed";
  }
}

const open = () => created.filter((end) => end.connectionState !== "closed");
const states = () => [...sessions.values()].flatMap(({ peers }) => peers.map(({ state }) => state));
const settle = (checks = 0) => vi.advanceTimersByTimeAsync(100 + checks * CHECK_INTERVAL_MS);

function createMesh(): Mesh {
  const mesh: Mesh = new Mesh({
    configuration: () => ({}),
    outgoing: () => ({ streams: {}, muted: false, peers: 1 }),
    send(to, signal) {
      const [from] = [...sessions].find(([, sender]) => sender === mesh) ?? [];
      if (from && !isLost(signal)) {
        setTimeout(() => sessions.get(to)?.receive(from, signal), 1);
      }
    },
    onChange() {},
    onInterrupted() {},
  });
  return mesh;
}

/** Lists the participants to some of them. The first letter of a session id is its user. */
function announce(to = [...sessions.keys()]) {
  for (const own of to) {
    const others = [...sessions.keys()].filter((id) => id !== own);
    sessions
      .get(own)
      ?.setParticipants(others.map((id) => ({ sessionId: id, userId: id.charAt(0) })));
  }
  return settle();
}

function replaceSession(before: string, after: string, mesh = sessions.get(before) as Mesh) {
  sessions.delete(before);
  sessions.set(after, mesh);
  return announce();
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("RTCPeerConnection", FakeConnection);
  vi.stubGlobal("MediaStream", class {});
  created = [];
  sessions = new Map(["a1", "b1"].map((id) => [id, createMesh()]));
  isLost = () => false;
});
afterEach(() => vi.clearAllTimers());

test("two ends that greet at once negotiate once", async () => {
  await announce();
  await settle(3);
  expect(states()).toEqual(["connected", "connected"]);
  expect(created.map(({ rounds }) => rounds)).toEqual([1, 1]);
});

test("connects only once the server has listed the sender", async () => {
  await announce(["a1"]);
  expect(created).toEqual([]);
  await announce(["b1"]);
  expect(states()).toEqual(["connected", "connected"]);
});

test("a new session keeps the connection", async () => {
  await announce();
  await replaceSession("b1", "b2");
  expect(states()).toEqual(["connected", "connected"]);
  expect(created.map(({ rounds }) => rounds)).toEqual([1, 1]);
});

test("a reloaded page gets a new connection", async () => {
  await announce();
  sessions.get("b1")?.setParticipants([]);
  await replaceSession("b1", "b2", createMesh());
  expect(states()).toEqual(["connected", "connected"]);
  expect(open()).toEqual(created.slice(2));
});

test("another user never takes over a connection", async () => {
  await announce();
  isLost = () => true;
  sessions.get("b1")?.setParticipants([]);
  await replaceSession("b1", "c1", createMesh());
  expect(open()).toEqual([]);
});

test.each([0, 1])("end %i restarts ICE as soon as signalling is back", async (end) => {
  await announce();
  isLost = () => true;
  created[end]?.enter("disconnected");
  await settle();
  expect(states()).toContain("reconnecting");

  isLost = () => false;
  await replaceSession("b1", "b2");
  expect(states()).toEqual(["connected", "connected"]);
  expect(created).toHaveLength(2);
});

test("reports a connection that does not come up, and retries on request", async () => {
  isLost = ({ type }) => type === "answer";
  await announce();
  await settle(2);
  expect(states()).toEqual(["failed", "failed"]);

  isLost = () => false;
  sessions.get("a1")?.forEachPeer((peer) => peer.retry());
  await settle();
  expect(states()).toEqual(["connected", "connected"]);
});

test("replaces a connection whose description the browser rejects", async () => {
  vi.spyOn(FakeConnection.prototype, "setRemoteDescription").mockRejectedValueOnce(new Error());
  await announce();
  await settle(1);
  expect(states()).toEqual(["connected", "connected"]);
  expect(open()).toEqual(created.slice(2));
});

test.each([...Array(20).keys()])(
  "recovers from random loss and reconnects, seed %i",
  async (seed) => {
    const random = new Random(seed);
    vi.spyOn(crypto, "getRandomValues").mockImplementation((array) => {
      const bytes = array as Uint8Array;
      bytes.set(bytes.map(() => random.below(256)));
      return array;
    });
    sessions.set("b2", createMesh());
    isLost = () => random.chance(0.4);
    for (let step = 10; step < 16; step++) {
      const session = random.pick([...sessions.keys()]);
      await replaceSession(session, session.charAt(0) + step);
      open()[random.below(6)]?.enter("disconnected");
      await settle(random.below(2));
    }

    isLost = () => false;
    await settle(2);
    expect(states()).toEqual(Array(6).fill("connected"));
    expect(open().map(({ signalingState }) => signalingState)).toEqual(Array(6).fill("stable"));
  },
);
