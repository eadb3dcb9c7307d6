import type { ErrorCode } from "./types.js";

/** The close codes that mean something to a client; the protocol says when the server sends them. */
export const CloseCode = {
  NORMAL: 1000,
  /** No close frame was seen. */
  ABNORMAL: 1006,
  FRAME_TOO_LARGE: 1009,
  RESTARTING: 1012,
  TRY_AGAIN_LATER: 1013,
  UNAUTHENTICATED: 4401,
  NO_HEARTBEAT: 4408,
  REPLACED: 4409,
  TOO_SLOW: 4429,
} as const;

/** What a client does about a connection that has ended. */
export type Comeback =
  /** Somebody else has this device now. */
  | "stop"
  /** With another token. */
  | "renew"
  /** With what is in flight sent one by one, so that the frame that is too large is found. */
  | "narrow"
  /** After the usual wait; what was missed is synced. */
  | "return";

export function comebackAfter(code: number): Comeback {
  switch (code) {
    case CloseCode.REPLACED:
      return "stop";
    case CloseCode.UNAUTHENTICATED:
      return "renew";
    case CloseCode.FRAME_TOO_LARGE:
      return "narrow";
    default:
      return "return";
  }
}

/**
 * Whether a connection ended because the user has as many devices connected as the server allows.
 *
 * @param end the code, and what the server said instead of a welcome
 */
export function isOneTooMany(end: { code: number; refusal?: ErrorCode | undefined }): boolean {
  const { code, refusal } = end;
  return code === CloseCode.TRY_AGAIN_LATER && refusal === "rate_limited";
}
