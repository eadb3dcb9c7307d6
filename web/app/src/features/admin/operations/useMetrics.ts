import { ProblemError, type Session, type StoredFiles } from "@kodama/client";
import { useEffect, useState } from "react";
import { type Process, readMetrics, type Sample, withSamples } from "./metrics";

export interface MetricsState {
  readonly status: "waiting" | "watching" | "forbidden" | "absent";
  readonly samples: readonly Sample[];
  readonly processes: readonly Process[];
  /** The server's clock minus this machine's. */
  readonly skewMs: number;
  /** The time of the last response, on this machine's clock. */
  readonly receivedAtMs: number | null;
  /** File storage usage. Null until loaded. */
  readonly files: StoredFiles | null;
}

const POLL_INTERVAL_MS = 2_000;
const FILES_POLL_INTERVAL_MS = 30_000;
const INITIAL_STATE: MetricsState = {
  status: "waiting",
  samples: [],
  processes: [],
  skewMs: 0,
  receivedAtMs: null,
  files: null,
};

/** Polls the server's metrics every two seconds while the page is visible. */
export function useMetrics(session: Pick<Session, "api">): MetricsState {
  const [watched, setWatched] = useState(INITIAL_STATE);
  useEffect(() => {
    const abort = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    let newest: string | null = null;
    const poll = async () => {
      if (document.visibilityState === "visible") {
        try {
          const answer = await readMetrics(session.api, newest, abort.signal);
          const last = answer.samples.at(-1);
          newest = last === undefined ? newest : new Date(last.atMs).toISOString();
          setWatched((before) => ({
            ...before,
            status: "watching",
            samples: withSamples(before.samples, answer.samples, answer.atMs),
            processes: answer.processes,
            skewMs: answer.atMs - Date.now(),
            receivedAtMs: Date.now(),
          }));
        } catch (error) {
          if (abort.signal.aborted) {
            return;
          }
          if (error instanceof ProblemError && (error.status === 403 || error.status === 404)) {
            const status = error.status === 403 ? "forbidden" : "absent";
            setWatched((before) => ({ ...before, status }));
          }
          // Other errors show up as stale data, and the next poll retries.
        }
      }
      if (!abort.signal.aborted) {
        timer = setTimeout(() => void poll(), POLL_INTERVAL_MS);
      }
    };
    void poll();
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [session]);
  useEffect(() => {
    const read = () =>
      document.visibilityState === "visible" &&
      session.api.admin.files().then(
        (files) => setWatched((before) => ({ ...before, files })),
        () => undefined, // The next poll retries.
      );
    void read();
    const timer = setInterval(read, FILES_POLL_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [session]);
  return watched;
}

/** Returns the current time, updated every second. */
export function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return now;
}
