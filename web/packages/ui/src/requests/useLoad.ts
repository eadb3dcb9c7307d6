import { type DependencyList, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { onReconnect } from "./reconnects";

/** The state of a request, as `LoadStatus` shows it. */
export interface LoadState {
  readonly loading: boolean;
  /** The error of the last completed attempt, or null. */
  readonly failure: unknown;
  readonly reload: () => unknown;
}

export interface Load<T> extends LoadState {
  /** Undefined until the request has succeeded. It is kept during a reload, and if that fails. */
  readonly value: T | undefined;
  /** Repeats the request. The promise never rejects. */
  readonly reload: () => Promise<void>;
  /** Replaces the value, for example with the response to a change. */
  readonly set: (value: T) => void;
  /** Changes the value, if there is one. Repeats a request in flight, which may have missed the change. */
  readonly update: (change: (value: T) => T) => void;
}

interface Options {
  /** If false, nothing is requested. */
  readonly enabled?: boolean;
  /** Keeps the value for the previous dependencies until the new one arrives. */
  readonly keepPrevious?: boolean;
  /** Waits this long before the request, which debounces changes of the dependencies. */
  readonly delayMs?: number;
  /** If false, a reconnect repeats the request only if it has failed. */
  readonly refresh?: boolean;
}

interface State<T> {
  readonly request?: object;
  readonly value?: T | undefined;
  readonly loading?: boolean;
  readonly failure?: unknown;
}

interface ActiveRequest {
  readonly request: object;
  readonly run: () => Promise<void>;
  readonly repeatIfInFlight: () => unknown;
}

/**
 * Loads data for a component, and again after a reconnect. A change of the dependencies or
 * unmounting aborts the request and discards its result. Show the state with `LoadStatus`.
 */
export function useLoad<T>(
  load: (signal: AbortSignal) => Promise<T>,
  dependencies: DependencyList,
  { enabled = true, keepPrevious = false, delayMs = 0, refresh = true }: Options = {},
): Load<T> {
  // biome-ignore lint/correctness/useExhaustiveDependencies: Biome checks them at the call site
  const request = useMemo(() => ({ load }), [...dependencies, enabled]);
  const [state, setState] = useState<State<T>>({});
  const abort = useRef<AbortController>(undefined);
  const active = useRef<ActiveRequest>(undefined);

  useEffect(() => {
    if (!enabled) {
      return;
    }
    let hasFailed = false;
    let isLoading = false;
    const run = async () => {
      clearTimeout(timer);
      abort.current?.abort();
      abort.current = new AbortController();
      const { signal } = abort.current;
      const show = (next: State<T>) => {
        if (!signal.aborted) {
          hasFailed = next.failure != null;
          isLoading = next.loading === true;
          setState((before) => ({
            ...(before.request === request ? before : keepPrevious && { value: before.value }),
            request,
            loading: false,
            ...next,
          }));
        }
      };
      show({ loading: true });
      try {
        show({ value: await request.load(signal), failure: null });
      } catch (failure) {
        show({ failure });
      }
    };
    const timer = delayMs > 0 ? setTimeout(run, delayMs) : undefined;
    if (timer === undefined) {
      void run();
    }
    const repeatIfInFlight = () => isLoading && !abort.current?.signal.aborted && run();
    active.current = { request, run, repeatIfInFlight };
    const retry = () => hasFailed && run();
    const unsubscribe = onReconnect(refresh ? run : retry);
    // Pages without a signed-in user have no WebSocket.
    addEventListener("online", retry);
    return () => {
      active.current = undefined;
      clearTimeout(timer);
      abort.current?.abort();
      unsubscribe();
      removeEventListener("online", retry);
    };
  }, [request, enabled, keepPrevious, delayMs, refresh]);

  const isCurrent = state.request === request;
  return {
    value: isCurrent || keepPrevious ? state.value : undefined,
    loading: isCurrent ? state.loading === true : enabled,
    failure: isCurrent ? (state.failure ?? null) : null,
    reload: useCallback(async () => active.current?.run(), []),
    set: useCallback(
      (value) => {
        if (active.current?.request === request) {
          abort.current?.abort(); // Its response may be older than this value.
          setState({ request, value });
        }
      },
      [request],
    ),
    update: useCallback((change) => {
      setState((before) =>
        before.value === undefined ? before : { ...before, value: change(before.value) },
      );
      active.current?.repeatIfInFlight();
    }, []),
  };
}
