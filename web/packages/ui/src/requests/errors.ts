import {
  NetworkError,
  OutboxFullError,
  type PendingChange,
  ProblemError,
  type Refusal,
  RefusedError,
  UnauthenticatedError,
} from "@kodama/client";
import type { Translate } from "../i18n/i18n";
import { isProxySessionExpired } from "./proxySession";

const REASONS = {
  account_exists: "error.account_exists",
  announcement: "message.refused.announcement",
  archived: "room.archived.hint",
  blocked: "message.refused.blocked",
  blocked_word: "error.blocked_word",
  bot_error: "error.bot_error",
  disk_full: "error.disk_full",
  mention_limit: "message.refused.all",
  encoding: "error.encoding",
  invalid_url: "error.invalid_url",
  network_refused: "error.network_refused",
  setup_code: "error.setup_code",
  upgrading: "error.upgrading",
} as const;

/** The text of this error comes from the application's backend, and is written for the user. */
const CHECK_REJECTED = "check_rejected";

/** Returns the key of the text for an error's `reason`, which is more specific than its code. */
function reasonKey(reason?: string): (typeof REASONS)[keyof typeof REASONS] | undefined {
  return REASONS[reason as keyof typeof REASONS];
}

export function isFromProxy(error: unknown): boolean {
  return error instanceof ProblemError && error.code === "";
}

/** Returns a user-facing message for a failed request. */
export function describeError(error: unknown, t: Translate): string {
  if (isProxySessionExpired() && (error instanceof NetworkError || isFromProxy(error))) {
    return t("connection.proxyExpired");
  }
  if (error instanceof ProblemError) {
    const key = reasonKey(error.reason);
    if (error.reason === CHECK_REJECTED && error.detail) {
      return error.detail;
    }
    if (key) {
      return t(key);
    }
    switch (error.code) {
      case "wrong_credentials":
      case "username_taken":
      case "common_password":
      case "wrong_password":
      case "not_found":
      case "too_large":
      case "over_quota":
      case "invalid":
      case "invite_invalid":
      case "registration_closed":
      case "already_set_up":
      case "second_step_required":
      case "wrong_code":
      case "passkey_refused":
      case "identity_invalid":
      case "identity_refused":
      case "identity_taken":
      case "only_way_in":
      case "deactivated":
      case "last_admin":
      case "bot_failed":
      case "deleted":
      case "has_responses":
      case "banned":
      case "blocked_word":
      case "managed":
      case "sync_running":
      case "not_configured":
      case "busy":
      case "not_allowed":
        return t(`error.${error.code}`);
      case "rate_limited":
        return t("error.rate_limited", {
          seconds: Math.max(1, Math.ceil((error.retryAfterMs ?? 1000) / 1000)),
        });
      case "unauthenticated":
      case "token_expired":
      case "invalid_refresh_token":
        return t("error.session");
      default:
        return t(error.status === 503 ? "error.busy" : "error.internal");
    }
  }
  if (error instanceof UnauthenticatedError) {
    return t("error.session");
  }
  if (error instanceof OutboxFullError) {
    return t("message.change.full");
  }
  if (error instanceof NetworkError) {
    return t("error.unreachable");
  }
  return t("error.internal");
}

/**
 * Reports a background error to the browser. Ignores errors about a room that was deleted or that
 * the user has left, because other events cover those.
 */
export function reportUnhandled(error: Error): void {
  const { cause } = error;
  const isLate =
    cause instanceof RefusedError && (cause.code === "not_member" || cause.code === "not_found");
  if (!isLate) {
    reportError(error);
  }
}

/** Returns a user-facing message for a rejected message. */
export function describeRefusal(refusal: Refusal | undefined, t: Translate): string {
  return (refusal?.reason === CHECK_REJECTED && refusal.message) || t(rejectionKey(refusal));
}

/** The key of the text that says why the server rejected a message. */
function rejectionKey({
  code,
  reason,
  retryAfterMs,
}: Pick<Refusal, "reason" | "retryAfterMs"> & { code?: string } = {}) {
  const key = reasonKey(reason);
  if (key) {
    return key;
  }
  switch (code) {
    case "not_allowed":
      return retryAfterMs ? "message.refused.slow" : "message.refused.other";
    case "bad_request":
    case "not_member":
    case "too_large":
    case "rate_limited":
    case "busy":
      return `message.refused.${code}` as const;
    default:
      return "message.refused.other";
  }
}

/** This refusal has no error code, so that all clients keep their state and retry. */
export function isNetworkRefused(error: unknown): boolean {
  return error instanceof ProblemError && error.reason === "network_refused";
}

/** Returns a user-facing message for a rejected change to a message. */
export function describeRejection({ deed, refusal }: PendingChange, t: Translate): string {
  const { code = "", reason } = refusal ?? {};
  const key = reasonKey(reason);
  if (reason === CHECK_REJECTED && refusal?.message) {
    return refusal.message;
  }
  if (key) {
    return t(key);
  }
  switch (`${deed.kind} ${code}`) {
    case "edit changed":
      return t("message.change.edited");
    case "edit not_allowed":
      return t("base" in deed ? "note.notAllowed" : "message.change.late");
    case "react invalid":
      return t("message.change.reactions");
    case "pin invalid":
      return t("message.change.pins");
    case "respondToRequest changed":
      return t("approval.changed");
    case "respondToRequest has_responses":
    case "setRequest has_responses":
    case "removeRequest has_responses":
      return t("approval.decided");
    case "respondToRequest not_allowed":
      return t("request.notAssigned");
    case "setRequest invalid":
      return t("request.invalid");
    default:
      return describeError(new ProblemError(400, code, "", undefined), t);
  }
}
