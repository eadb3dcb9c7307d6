import { act, renderHook } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { useAction } from "./useAction";

test("runs tasks one at a time and in order, and is busy until the last has ended", async () => {
  const { result } = renderHook(() => useAction());
  const [first, second] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const next = vi.fn(() => second.promise);

  act(() => {
    void result.current.run(() => first.promise);
    void result.current.run(next);
  });
  expect(next).not.toHaveBeenCalled();
  await act(async () => first.resolve());
  expect(next).toHaveBeenCalledOnce();
  expect(result.current.busy).toBe(true);
  await act(async () => second.resolve());
  expect(result.current.busy).toBe(false);
});

test("a call with the key of an unfinished task gets the outcome of that task", async () => {
  const { result } = renderHook(() => useAction());
  const { run } = result.current;
  const response = Promise.withResolvers<void>();
  const task = vi.fn(() => response.promise);
  const outcomes: Promise<boolean>[] = [];

  act(() => void outcomes.push(run(task, "a"), run(task, "b"), run(task, "a"), run(task, "b")));
  expect(["a", "b", "c"].map(result.current.isBusy)).toEqual([true, true, false]);
  await act(async () => response.resolve());
  expect(await Promise.all(outcomes)).toEqual([true, true, true, true]);
  expect(task).toHaveBeenCalledTimes(2);

  await act(() => run(task, "a"));
  expect(task).toHaveBeenCalledTimes(3);
});

test("a waiting task runs after a failure, and does not hide its error", async () => {
  const { result } = renderHook(() => useAction(String));
  const { run } = result.current;

  const outcomes = await act(() =>
    Promise.all([run(() => Promise.reject("refused")), run(async () => undefined)]),
  );
  expect(outcomes).toEqual([false, true]);
  expect(result.current.error).toBe("refused");

  await act(() => run(async () => undefined));
  expect(result.current.error).toBeNull();
});
