import { cx, IS_APPLE } from "@kodama/ui";
import { readStorage, setPreferences, writeStorage } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useEnterSends } from "../input/enterKey";

/** The number of remaining characters at which the counter appears. */
const WARN_BELOW_REMAINING = 200;
const HAS_SENT = "kodama.hasSent";

/** Hides the hint about Enter in this browser, once the user has sent a message. */
export function dismissEnterHint(): void {
  writeStorage(HAS_SENT, "1");
}

/** The line below the input: an error, the remaining characters, or else what Enter does. */
export function ComposerNote({
  id,
  error,
  progress,
  remaining,
  isInBlock,
}: {
  readonly id: string;
  /** The error message, if the input was rejected. */
  readonly error: string | null;
  /** A status text: what the message is waiting for, or which command it will run. */
  readonly progress?: string | undefined;
  /** The number of remaining characters. */
  readonly remaining: number;
  /** Whether the caret is in a list, table or code block, where Enter does not send. */
  readonly isInBlock: boolean;
}) {
  const t = useT();
  const enterSends = useEnterSends();
  const breaksHint = t("composer.hint.breaks", { key: IS_APPLE ? "⌘" : "Ctrl" });
  const isWrong = error !== null || remaining < 0;
  const hasNote = isWrong || progress !== undefined || remaining <= WARN_BELOW_REMAINING;
  return (
    <p
      id={id}
      role={isWrong ? "alert" : progress !== undefined ? "status" : undefined}
      className={cx(
        "min-h-5 px-4 text-end text-xs leading-5",
        isWrong ? "text-danger" : "text-ink-faint",
        !hasNote && "hidden md:block",
      )}
    >
      {error !== null ? (
        error
      ) : remaining < 0 ? (
        t("composer.tooLong", { count: -remaining })
      ) : progress !== undefined ? (
        progress
      ) : hasNote ? (
        t("composer.left", { count: remaining })
      ) : isInBlock && enterSends ? (
        breaksHint
      ) : readStorage(HAS_SENT) ? null : (
        <button
          type="button"
          title={t("composer.enter")}
          onClick={() => setPreferences({ enterSends: !enterSends })}
          className="max-w-full truncate underline decoration-dotted underline-offset-3 hover:text-ink"
        >
          {enterSends ? t("composer.hint") : breaksHint}
        </button>
      )}
    </p>
  );
}
