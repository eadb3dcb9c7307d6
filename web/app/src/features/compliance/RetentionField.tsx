import { Setting } from "@kodama/ui";
import { type Language, useLanguage, useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useId } from "react";

const FOREVER = 0;
const YEAR = 365;
const PRESETS = [FOREVER, 30, 90, 180, YEAR, 3 * YEAR, 5 * YEAR, 10 * YEAR];
/** The select value for "use the server default". */
const SERVER_DEFAULT = "server";

/** A select for a retention period. Confirm a shorter one with `RetentionDialog` before saving it. */
export function RetentionField({
  label,
  hint,
  days,
  serverDays,
  backupDays,
  onChange,
}: {
  readonly label: string;
  readonly hint?: string;
  /** 0 means forever. Undefined means the server default. */
  readonly days: number | undefined;
  /** The server default, if a room can inherit it. */
  readonly serverDays?: number;
  /** The backup retention in days, if known. */
  readonly backupDays?: number | undefined;
  readonly onChange: (days: number | undefined) => void;
}) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const id = useId();
  const say = (some: number) =>
    some === FOREVER ? t("retention.forever") : formatRetention(some, language);
  const choose = (value: string) => onChange(value === SERVER_DEFAULT ? undefined : Number(value));
  const choices = [...new Set([...PRESETS, ...(days === undefined ? [] : [days])])];
  return (
    <Setting
      id={id}
      label={label}
      hint={
        backupDays === undefined
          ? (hint ?? t("retention.hint"))
          : t("retention.hint.backups", { time: formatRetention(backupDays, language) })
      }
    >
      <select
        aria-labelledby={id}
        value={days ?? SERVER_DEFAULT}
        onChange={(event) => choose(event.target.value)}
        className="h-10 max-w-full rounded-lg border border-edge bg-raise px-2 md:h-9"
      >
        {serverDays !== undefined && (
          <option value={SERVER_DEFAULT}>{t("retention.server", { time: say(serverDays) })}</option>
        )}
        {choices
          .sort((a, b) => a - b)
          .map((item) => (
            <option key={item} value={item}>
              {say(item)}
            </option>
          ))}
      </select>
    </Setting>
  );
}

const WARNINGS = {
  messages: ["retention.sure.title", "retention.sure.hint", "retention.sure"],
  audit: ["audit.retention.title", "audit.retention.warning", "audit.retention.confirm"],
} as const;

/** Asks before a shorter retention period deletes data. */
export function RetentionDialog({
  of,
  days,
  ...handlers
}: {
  readonly of: keyof typeof WARNINGS;
  readonly days: number;
  readonly onConfirm: () => Promise<unknown>;
  readonly onClose: () => void;
}) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const [title, hint, action] = WARNINGS[of];
  return (
    <ConfirmDialog
      title={t(title)}
      hint={t(hint, { time: formatRetention(days, language) })}
      action={t(action)}
      {...handlers}
    />
  );
}

/** Whether the new period would delete messages that are currently retained. */
export function isShorter(next: number, now: number): boolean {
  return next !== FOREVER && (now === FOREVER || next < now);
}

/** Formats a number of days, as years if it is a whole number of years. */
export function formatRetention(days: number, language: Language): string {
  const unit = days % YEAR === 0 ? "year" : "day";
  const format = new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" });
  return format.format(unit === "year" ? days / YEAR : days);
}
