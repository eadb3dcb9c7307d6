import { expect, test, vi } from "vitest";
import { Refresher } from "./refresher";

function open() {
  const network = { isOnline: true };
  const timers: { run: () => void; delayMs: number }[] = [];
  const refresher = new Refresher(
    () => network.isOnline,
    (run, delayMs) => timers.push({ run, delayMs }),
  );
  /** Fires the only timer, lets the tasks settle and returns the timer's delay. */
  const fire = async () => {
    expect(timers).toHaveLength(1);
    const timer = timers.shift();
    timer?.run();
    await Promise.resolve();
    return timer?.delayMs;
  };
  return { refresher, network, fire };
}

test("coalesces tasks with the same key", async () => {
  const { refresher, fire } = open();
  const task = vi.fn(async () => undefined);
  refresher.enqueue("a", task);
  refresher.enqueue("a", task);
  refresher.enqueue("b", task);
  await fire();
  expect(task).toHaveBeenCalledTimes(2);
});

test("retries with a bounded backoff", async () => {
  vi.spyOn(Math, "random").mockReturnValue(0);
  const { refresher, fire } = open();
  refresher.enqueue("a", () => Promise.reject(new Error("unavailable")));
  const delays = [];
  for (let attempt = 0; attempt < 7; attempt++) {
    delays.push(await fire());
  }
  expect(delays).toEqual([600, 1_200, 2_400, 4_800, 9_600, 19_200, 19_200]);
});

test("keeps tasks while offline", async () => {
  const { refresher, network, fire } = open();
  const task = vi.fn(async () => undefined);
  network.isOnline = false;
  refresher.enqueue("a", task);
  await fire();
  expect(task).not.toHaveBeenCalled();
  network.isOnline = true;
  refresher.flush();
  expect(task).toHaveBeenCalledOnce();
});

test("lets a task see that a newer one has started", () => {
  const { refresher } = open();
  const checks: (() => boolean)[] = [];
  const task = async (isLatest: () => boolean) => checks.push(isLatest);
  void refresher.runNow("a", task);
  void refresher.runNow("a", task);
  expect(checks.map((isLatest) => isLatest())).toEqual([false, true]);
});
