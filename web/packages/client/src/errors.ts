import type { ExceededQuota, Message } from "./api/schemas.js";
import type { ErrorCode } from "./connection/types.js";

/** The base class of all SDK errors. `name` is the class name and survives minification. */
export class KodamaError extends Error {
  override readonly name: string = "KodamaError";
}

/** The server rejected an HTTP request with a problem document (RFC 9457). */
export class ProblemError extends KodamaError {
  override readonly name = "ProblemError";

  constructor(
    /** The HTTP status. */
    readonly status: number,
    /**
     * The stable, machine-readable error code; empty if the response was not a problem document.
     */
    readonly code: string,
    /** A human-readable description. */
    readonly detail: string,
    /** The delay before a retry, in milliseconds; sent with 429 and 503. */
    readonly retryAfterMs: number | undefined,
    /** With the code `second_step_required`: the ticket for `AccessApi.signInByTwoFactor`. */
    readonly ticket?: string | undefined,
    /** With the code `over_quota`: the exceeded quota. */
    readonly quota?: ExceededQuota | undefined,
    /** The rule of the sign-in policy: `sso_only`, `enrollment`, `passkey` or `last_method`. */
    readonly policy?: string | undefined,
    /** Distinguishes errors that share a code: an `ErrorReason` of the API, such as `archived`. */
    readonly reason?: string | undefined,
    /** With the code `changed` for an edit: the current state of the message. */
    readonly current?: Message | undefined,
  ) {
    super(`${status} ${code}: ${detail}`);
  }
}

/** The server was unreachable or the request timed out. The request may have been processed. */
export class NetworkError extends KodamaError {
  override readonly name = "NetworkError";
}

/** No valid token is available. The user must sign in again. */
export class UnauthenticatedError extends KodamaError {
  override readonly name = "UnauthenticatedError";
}

/**
 * A message was rejected, and the client does not resend it. As the `cause` of an `error` event,
 * it means that the server rejected another frame, such as a read marker.
 */
export class RefusedError extends KodamaError {
  override readonly name = "RefusedError";

  constructor(
    readonly code: ErrorCode,
    message: string,
    /** In slow mode: the wait until the room accepts the next message. */
    readonly retryAfterMs?: number | undefined,
    /** Distinguishes errors that share a code: an `ErrorReason` of the API, such as `archived`. */
    readonly reason?: string | undefined,
  ) {
    super(`${code}: ${message}`);
  }
}

/** The outbox is full. Nothing was sent. */
export class OutboxFullError extends KodamaError {
  override readonly name = "OutboxFullError";
}

/** The client was closed before the operation completed. */
export class ClosedError extends KodamaError {
  override readonly name = "ClosedError";
}

/** Returns a thrown value as an `Error`. */
export function toError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
