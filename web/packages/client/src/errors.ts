import type { ErrorCode } from "./connection/types.js";
import type { ExceededQuota } from "./http/types.js";

/** Why a call did not succeed. `name` is the class's name and survives minification. */
export class KodamaError extends Error {
  override readonly name: string = "KodamaError";
}

/** The server refused a call of the HTTP API (RFC 9457). */
export class ProblemError extends KodamaError {
  override readonly name = "ProblemError";

  constructor(
    /** The HTTP status. */
    readonly status: number,
    /** The stable machine word; empty when the answer was not a problem document. */
    readonly code: string,
    /** For people. */
    readonly detail: string,
    /** How long to wait before the next try, in milliseconds; with 429 and 503. */
    readonly retryAfterMs: number | undefined,
    /** With `second_step_required`: what lets the person go on with a code. */
    readonly ticket?: string | undefined,
    /** With `over_quota`. */
    readonly quota?: ExceededQuota | undefined,
  ) {
    super(`${status} ${code}: ${detail}`);
  }
}

/** The server was not reached, or did not answer in time; whether it did the work is unknown. */
export class NetworkError extends KodamaError {
  override readonly name = "NetworkError";
}

/** There is no valid token and there will be none: sign in again. */
export class UnauthenticatedError extends KodamaError {
  override readonly name = "UnauthenticatedError";
}

/**
 * The message is not taken, and would not be taken if it were sent again as it is. As the cause of an
 * `error` event: the server refused something else that the client had sent, a read mark say.
 */
export class RefusedError extends KodamaError {
  override readonly name = "RefusedError";

  constructor(
    readonly code: ErrorCode,
    message: string,
  ) {
    super(`${code}: ${message}`);
  }
}

/** The outbox holds as much as it may; nothing was sent. */
export class OutboxFullError extends KodamaError {
  override readonly name = "OutboxFullError";
}

/** The client was closed before the call was done. */
export class ClosedError extends KodamaError {
  override readonly name = "ClosedError";
}

/** Returns a thrown value as an `Error`. */
export function toError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
