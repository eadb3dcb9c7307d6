import { useId, useState } from "react";
import { type Language, useLanguage, useT } from "../../i18n/i18n";
import { ConfirmDialog } from "../../requests/ConfirmDialog";
import { Setting } from "../../ui/Setting";

const FOREVER = 0;
const YEAR = 365;
const PRESETS = [FOREVER, 30, 90, 180, YEAR, 3 * YEAR, 5 * YEAR, 10 * YEAR];
/** The select value for "use the server default". */
const SERVER_DEFAULT = "server";

/** The texts for other data than messages. */
interface RetentionTexts {
  readonly hint: string;
  readonly title: string;
  readonly warning: (time: string) => string;
  readonly confirm: string;
}

/** A select for a retention period. Asks for confirmation if the new period would delete data. */
export function RetentionField({
  label,
  texts,
  days,
  serverDays,
  backupDays,
  onChange,
}: {
  readonly label: string;
  readonly texts?: RetentionTexts;
  /** 0 means forever. Undefined means the server default. */
  readonly days: number | undefined;
  /** The server default, if a room can inherit it. */
  readonly serverDays?: number;
  /** The backup retention in days, if known. */
  readonly backupDays?: number | undefined;
  readonly onChange: (days: number | undefined) => Promise<unknown>;
}) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const id = useId();
  const [requested, setRequested] = useState<{ readonly days: number | undefined }>();
  const say = (some: number) =>
    some === FOREVER ? t("retention.forever") : formatRetention(some, language);
  const held = (some: number | undefined) => some ?? serverDays ?? FOREVER;
  const choose = (value: string) => {
    const next = value === SERVER_DEFAULT ? undefined : Number(value);
    if (isShorter(held(next), held(days))) {
      setRequested({ days: next });
    } else {
      void onChange(next);
    }
  };
  const choices = [...new Set([...PRESETS, ...(days === undefined ? [] : [days])])];
  return (
    <Setting
      id={id}
      label={label}
      hint={
        backupDays === undefined
          ? (texts?.hint ?? t("retention.hint"))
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
      {requested !== undefined && (
        <ConfirmDialog
          title={texts?.title ?? t("retention.sure.title")}
          hint={
            texts?.warning(say(held(requested.days))) ??
            t("retention.sure.hint", { time: say(held(requested.days)) })
          }
          action={texts?.confirm ?? t("retention.sure")}
          onClose={() => setRequested(undefined)}
          onConfirm={() => onChange(requested.days)}
        />
      )}
    </Setting>
  );
}

/** Whether the new period would delete messages that are currently retained. */
function isShorter(next: number, now: number): boolean {
  return next !== FOREVER && (now === FOREVER || next < now);
}

/** Formats a number of days, as years if it is a whole number of years. */
export function formatRetention(days: number, language: Language): string {
  const unit = days % YEAR === 0 ? "year" : "day";
  const format = new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" });
  return format.format(unit === "year" ? days / YEAR : days);
}
