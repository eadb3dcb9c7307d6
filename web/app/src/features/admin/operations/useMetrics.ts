import { ProblemError, type Session, type StoredFiles } from "@kodama/client";
import { useLoad } from "@kodama/ui/requests";
import { useRef } from "react";
import { usePolling } from "../../../requests/usePolling";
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
  const known = useRef(INITIAL_STATE.samples);
  const metrics = useLoad(
    async (signal) => {
      const last = known.current.at(-1);
      const answer = await readMetrics(
        session.api,
        last ? new Date(last.atMs).toISOString() : null,
        signal,
      );
      known.current = withSamples(known.current, answer.samples, answer.atMs);
      return {
        status: "watching" as const,
        samples: known.current,
        processes: answer.processes,
        skewMs: answer.atMs - Date.now(),
        receivedAtMs: Date.now(),
      };
    },
    [session],
  );
  const files = useLoad((signal) => session.api.admin.files({ signal }), [session]);
  usePolling(metrics, POLL_INTERVAL_MS);
  usePolling(files, FILES_POLL_INTERVAL_MS);
  // Other errors show up as stale data, and the next poll retries.
  const code = metrics.failure instanceof ProblemError && metrics.failure.status;
  return {
    ...INITIAL_STATE,
    ...metrics.value,
    ...(code === 403 && { status: "forbidden" }),
    ...(code === 404 && { status: "absent" }),
    files: files.value ?? null,
  };
}
