import { setPreferences } from "../../browser/preferences";
import { useT } from "../../i18n/i18n";
import { cx } from "../../ui/classes";
import { useEnterSends } from "./enterKey";

/** From here on it is told how many characters are left. */
const WARN_BELOW_REMAINING = 200;

/** The line below the field: what went wrong, how much room is left, or else what Enter does. */
export function ComposerNote({
  id,
  error,
  progress,
  remaining,
}: {
  readonly id: string;
  /** Why something was not taken. */
  readonly error: string | null;
  /** What it waits for, or will do instead of going as a message. */
  readonly progress?: string | undefined;
  /** How many characters there is room for. */
  readonly remaining: number;
}) {
  const t = useT();
  const enterSends = useEnterSends();
  const isWrong = error !== null || remaining < 0;
  const hasNote = isWrong || progress !== undefined || remaining <= WARN_BELOW_REMAINING;
  return (
    <p
      id={id}
      role={isWrong ? "alert" : progress !== undefined ? "status" : undefined}
      className={cx(
        "px-4 text-end text-xs leading-5",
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
      ) : (
        <button
          type="button"
          title={t("composer.enter")}
          onClick={() => setPreferences({ enterSends: !enterSends })}
          className="max-w-full truncate underline decoration-dotted underline-offset-3 hover:text-ink"
        >
          {enterSends ? t("composer.hint") : t("composer.hint.breaks", { key: modifier() })}
        </button>
      )}
    </p>
  );
}

function modifier(): string {
  return /Mac|iPhone|iPad/.test(navigator.platform) ? "⌘" : "Ctrl";
}
