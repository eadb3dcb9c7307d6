import { useCallback, useRef, useState } from "react";
import { useT } from "../i18n/i18n";
import { describeError } from "./errors";

export interface Action {
  /** Whether a task is running or waiting. Pass it to the `Button`, which then ignores clicks. */
  readonly busy: boolean;
  /** Whether the task with this key is running or waiting. For one of several buttons. */
  readonly isBusy: (key: string) => boolean;
  /** The last failure since the last call of `run`. */
  readonly error: string | null;
  /**
   * Runs the task after the earlier ones, and resolves to whether it succeeded. A call with the key
   * of an unfinished task is a repetition: it gets that task's outcome instead.
   */
  readonly run: (task: () => Promise<unknown>, key?: string) => Promise<boolean>;
  readonly clear: () => void;
}

interface Pending {
  readonly key: string | undefined;
  readonly outcome: Promise<boolean>;
}

/** Queues the requests that the user triggers, and tracks their progress and their last error. */
export function useAction(describe = describeError): Action {
  const t = useT();
  const [failure, setFailure] = useState<{ readonly cause: unknown } | null>(null);
  const queue = useRef<readonly Pending[]>([]);
  const [rendered, setRendered] = useState(queue.current);
  const run = useCallback<Action["run"]>((task, key) => {
    const repeated = queue.current.find((other) => key !== undefined && other.key === key);
    if (repeated) {
      return repeated.outcome;
    }
    const setQueue = (next: readonly Pending[]) => {
      queue.current = next;
      setRendered(next);
    };
    const attempt = async () => {
      await task();
      return true;
    };
    setFailure(null);
    // The first task starts within the click, which passkeys and permission prompts require.
    const outcome = (queue.current.at(-1)?.outcome.then(attempt) ?? attempt())
      .catch((cause: unknown) => {
        setFailure({ cause });
        return false;
      })
      .finally(() => setQueue(queue.current.slice(1)));
    setQueue([...queue.current, { key, outcome }]);
    return outcome;
  }, []);
  return {
    busy: rendered.length > 0,
    isBusy: (key) => rendered.some((pending) => pending.key === key),
    error: failure && describe(failure.cause, t),
    run,
    clear: useCallback(() => setFailure(null), []),
  };
}
