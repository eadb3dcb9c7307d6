import {
  NetworkError,
  OutboxFullError,
  type PendingChange,
  ProblemError,
  RefusedError,
  UnauthenticatedError,
} from "@kodama/client";
import type { Translate } from "../i18n/i18n";

/** Returns a user-facing message for a failed request. */
export function describeError(error: unknown, t: Translate): string {
  if (isNetworkRefused(error)) {
    return t("error.network_refused");
  }
  if (error instanceof ProblemError) {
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
        return t(`error.${error.code}`);
      case "busy":
        return t(isDiskFull(error.message) ? "error.disk_full" : "error.busy");
      case "not_allowed":
        return t(
          error.message.includes("blocked") ? "message.refused.blocked" : "error.not_allowed",
        );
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

/** The key of the text that says why the server rejected a message. */
export function rejectionKey({
  code,
  message = "",
  retryAfterMs,
}: {
  code?: string;
  message?: string;
  retryAfterMs?: number | undefined;
} = {}) {
  switch (code) {
    case "bad_request":
      return reasonInText(message) ?? "message.refused.bad_request";
    case "not_allowed":
      return retryAfterMs
        ? "message.refused.slow"
        : (reasonInText(message) ?? "message.refused.other");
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
  return error instanceof ProblemError && !error.code && error.detail.includes("allowed networks");
}

/** A full disk has the code `busy`, so that all clients retry. Only the text identifies it. */
export function isDiskFull(message = ""): boolean {
  return message.includes("disk is full");
}

/** These reasons share their error code with others. Only the server's text distinguishes them. */
function reasonInText(message: string) {
  if (message.includes("blocked")) {
    return message.includes("word") ? "error.blocked_word" : "message.refused.blocked";
  }
  if (message.includes("@all")) {
    return "message.refused.all";
  }
  return message.includes("archived") ? "room.archived.hint" : undefined;
}

/** Returns a user-facing message for a rejected change to a message. */
export function describeRejection({ deed, refusal }: PendingChange, t: Translate): string {
  const { code = "", message = "" } = refusal ?? {};
  switch (`${deed.kind} ${code}`) {
    case "edit changed":
      return t("message.change.edited");
    case "edit not_allowed":
      return t(reasonInText(message) ?? "message.change.late");
    case "react invalid":
      return t("message.change.reactions");
    case "pin invalid":
      return t("message.change.pins");
    default:
      return describeError(new ProblemError(400, code, message, undefined), t);
  }
}
