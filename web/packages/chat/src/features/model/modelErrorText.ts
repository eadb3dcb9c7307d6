import { currentTranslator, type Translate } from "@kodama/ui/i18n";
import { describeError } from "@kodama/ui/requests";

const REASONS = {
  model_not_connected: "model.error.notConnected",
  model_not_allowed: "model.error.notAllowed",
  model_unavailable: "model.error.unavailable",
  model_timeout: "model.error.timeout",
  model_bad_answer: "model.error.badAnswer",
  model_busy: "model.error.busy",
  model_daily_limit: "model.error.dailyLimit",
} as const;

/** Returns a user-facing message for a failed model request, or for the `error` of one of its results. */
export function modelErrorText(error: unknown, t: Translate = currentTranslator()): string {
  const reason = (error as { readonly reason?: unknown } | null | undefined)?.reason;
  const key = REASONS[reason as keyof typeof REASONS];
  return key ? t(key) : describeError(error, t);
}
