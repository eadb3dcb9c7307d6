import { useCallback, useRef, useState } from "react";
import { useT } from "../i18n/i18n";
import { describeError } from "./errors";

/**
 * Tracks a user-triggered request: whether it is in progress, and its last error. Calls are ignored
 * while one is in progress. `run` resolves to whether the task succeeded.
 */
export function useAction(describe = describeError): {
  readonly busy: boolean;
  readonly error: string | null;
  readonly run: (task: () => Promise<unknown>) => Promise<boolean>;
  readonly clear: () => void;
} {
  const t = useT();
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<{ readonly cause: unknown } | null>(null);
  const running = useRef(false);
  const run = useCallback(async (task: () => Promise<unknown>) => {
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
    }
  }, []);
  const clear = useCallback(() => setFailure(null), []);
  return { busy, error: failure && describe(failure.cause, t), run, clear };
}
