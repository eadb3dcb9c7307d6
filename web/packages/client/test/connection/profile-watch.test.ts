import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { ClientFrame } from "../../src/connection/frames.js";
import { ProfileWatch } from "../../src/connection/profile-watch.js";
import { DEFAULT_TIMING } from "../../src/runtime/timing.js";

const frames: ClientFrame[] = [];
const onError = vi.fn();
const newLink = () => ({ send: (frame: ClientFrame) => frames.push(frame) > 0 });
let watch: ProfileWatch;

beforeEach(() => {
  vi.useFakeTimers();
  watch = new ProfileWatch({ timing: DEFAULT_TIMING, onError });
  watch.setLink(newLink());
});

afterEach(() => vi.useRealTimers());

/** Returns each frame since the last call as its IDs, after `=` if it replaces the list. */
function sent(): string[] {
  vi.runAllTimers();
  return frames
    .splice(0)
    .flatMap((frame) =>
      frame.type === "watch_profiles" ? `${frame.replace ? "=" : ""}${frame.userIds}` : [],
    );
}

it("should send only the users that the server does not watch yet", () => {
  watch.watch(["1"]);
  watch.watch(["1", "2", "3"]);
  watch.setPresence(["3"]);
  expect(sent()).toEqual(["1,2"]);
  watch.watch(["2", "3", "4"]);
  expect(sent()).toEqual(["4"]);
  watch.setPresence([]);
  expect(sent()).toEqual(["3"]);
  watch.watch([]);
  expect(sent()).toEqual(["="]);
});

it("should send the whole list after a reconnect or a rate limit, and none without the feature", () => {
  watch.watch(["1"]);
  sent();
  watch.resend(0);
  expect(sent()).toEqual(["=1"]);
  watch.setLink(undefined);
  watch.watch(["1", "2"]);
  expect(sent()).toEqual([]);
  watch.setLink(newLink());
  expect(sent()).toEqual(["1,2"]);
});

it("should stay within the server's limits", () => {
  const from = (first: number, length = 4_000) => Array.from({ length }, (_, i) => `${first + i}`);
  const sizes = () => sent().map((ids) => `${ids[0] === "=" ? "=" : ""}${ids.split(",").length}`);
  watch.watch(from(1, 4_001));
  expect(onError).toHaveBeenCalledOnce();
  expect(sizes()).toEqual(["1000", "1000", "1000", "1000"]);
  watch.watch(from(1_001));
  expect(sizes()).toEqual(["1000"]);
  watch.watch(from(1_002));
  expect(sizes()).toEqual(["=1000", "1000", "1000", "1000"]);
});
