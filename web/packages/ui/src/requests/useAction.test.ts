import { act, renderHook } from "@testing-library/react";
import { expect, test } from "vitest";
import { useAction } from "./useAction";

test("during a task, run drops another one, and enqueue runs them afterwards in order", async () => {
  const { result } = renderHook(() => useAction());
  const { run, enqueue } = result.current;
  const steps: string[] = [];
  const task = (name: string) => async () => {
    steps.push(`start ${name}`);
    await Promise.resolve();
    steps.push(`end ${name}`);
  };

  const outcomes = await act(() =>
    Promise.all([run(task("a")), run(task("b")), enqueue(task("c")), enqueue(task("d"))]),
  );

  expect(outcomes).toEqual([true, false, true, true]);
  expect(steps).toEqual(["start a", "end a", "start c", "end c", "start d", "end d"]);
  expect(result.current.busy).toBe(false);
});
