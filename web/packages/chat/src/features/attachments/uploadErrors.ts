import { NetworkError, ProblemError } from "@kodama/client";
import { checkProxySession, isFromProxy, isProxySessionExpired } from "@kodama/ui/requests";
import type { Upload } from "./uploadBatch";

const RETRY_DELAY_MS = 3_000;

export function failureOf(error: unknown): Partial<Upload> {
  if (error instanceof ProblemError && error.status === 413) {
    return error.quota
      ? { failure: "full", quota: error.quota }
      : { failure: "tooLarge", reason: "" };
  }
  return { failure: "refused", reason: error instanceof ProblemError ? error.reason : "" };
}

/** A response to HEAD has no code and no reason, so the previous reason is kept. */
export function retryReasonOf(error: unknown): Partial<Upload> {
  return error instanceof ProblemError && error.code ? { reason: error.reason } : {};
}

/** Returns the retry delay, or undefined if the error is permanent. */
export async function retryDelayOf(error: unknown): Promise<number | undefined> {
  if (error instanceof NetworkError || isFromProxy(error)) {
    await checkProxySession(); // Uploads do not use `fetch`, which does this for other requests.
  }
  if (error instanceof NetworkError || isProxySessionExpired()) {
    return RETRY_DELAY_MS;
  }
  return error instanceof ProblemError && [408, 409, 429, 503].includes(error.status)
    ? Math.max(RETRY_DELAY_MS, error.retryAfterMs ?? 0)
    : undefined;
}
