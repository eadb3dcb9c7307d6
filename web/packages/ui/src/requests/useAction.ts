import { useCallback, useRef, useState } from "react";
import { useT } from "../i18n/i18n";
import { describeError } from "./errors";

/** Starts a task, and resolves to whether it succeeded. */
type Start = (task: () => Promise<unknown>) => Promise<boolean>;

/** Tracks a user-triggered request: whether it is in progress, and its last error. */
export function useAction(describe = describeError): {
  readonly busy: boolean;
  readonly error: string | null;
  /** Ignores the task while another is in progress. For a button, which may be clicked twice. */
  readonly run: Start;
  /** Waits for the tasks in progress. For menus and choices, where each call is a new decision. */
  readonly enqueue: Start;
  readonly clear: () => void;
} {
  const t = useT();
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<{ readonly cause: unknown } | null>(null);
  const running = useRef(false);
  /** Resumes the enqueued calls. */
  const waiting = useRef<(() => void)[]>([]);
  const run = useCallback<Start>(async (task) => {
    if (running.current) {
      return false;
    }
    running.current = true;
    setBusy(true);
    setFailure(null);
    try {
      await task();
      return true;
    } catch (cause) {
      setFailure({ cause });
      return false;
    } finally {
      running.current = false;
      setBusy(false);
      waiting.current.shift()?.();
    }
  }, []);
  const enqueue = useCallback<Start>(
    (task) =>
      running.current
        ? new Promise((resolve) => waiting.current.push(() => resolve(run(task))))
        : run(task),
    [run],
  );
  const clear = useCallback(() => setFailure(null), []);
  return { busy, error: failure && describe(failure.cause, t), run, enqueue, clear };
}
