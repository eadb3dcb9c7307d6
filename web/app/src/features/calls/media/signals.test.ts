import { expect, test } from "vitest";
import { Random } from "../../../../../testing/random";
import { parseSignal } from "./signals";

const HEAD = { id: "a", peer: "", seq: 0 };
const SDP = "v=0\r\nm=audio 9\r\nm=video 9\r\nm=video 9\r\n";
const VALID = [
  { ...HEAD, type: "hello", muted: true, camera: false, screen: false },
  { ...HEAD, type: "state", muted: false, camera: true, screen: true },
  { ...HEAD, type: "offer", round: 1, sdp: SDP },
  { ...HEAD, type: "answer", round: 1, sdp: SDP },
  { ...HEAD, type: "candidate", candidate: "candidate:1", mid: "0" },
  { ...HEAD, type: "restart" },
];
const JUNK = [undefined, null, -1, 0.5, 2 ** 60, [], {}, ["hello"], "x".repeat(2_000)];

test.each(VALID)("accepts $type and drops unknown fields", (signal) => {
  expect(parseSignal({ ...signal, extra: 1 })).toEqual(signal);
});

test("rejects data that is not a signal", () => {
  expect(JUNK.map(parseSignal).filter(Boolean)).toEqual([]);
});

test("rejects a signal with any malformed field", () => {
  const random = new Random(1);
  for (let i = 0; i < 500; i++) {
    const signal = random.pick(VALID);
    const field = random.pick(Object.keys(signal));
    const value = JUNK[random.below(JUNK.length)];
    expect(parseSignal({ ...signal, [field]: value }), `${field}: ${value}`).toBeUndefined();
  }
});

test.each([`${SDP}m=video 9`, `${SDP}m=application 9`, SDP.replace("audio", "video"), ""])(
  "rejects a description with other media: %j",
  (sdp) => {
    expect(parseSignal({ ...HEAD, type: "offer", round: 1, sdp })).toBeUndefined();
  },
);
