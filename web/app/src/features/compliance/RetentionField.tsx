import { useId, useState } from "react";
import { type Language, useLanguage, useT } from "../../i18n/i18n";
import { ConfirmDialog } from "../../requests/ConfirmDialog";
import { Setting } from "../../ui/Setting";

const FOR_GOOD = 0;
const YEAR = 365;
const USUAL = [FOR_GOOD, 30, 90, 180, YEAR, 3 * YEAR, 5 * YEAR, 10 * YEAR];
/** As the server's rule is spelled where it is one of the choices. */
const AS_SERVER = "server";

/** For how long messages are kept, to choose; asks first where that deletes some. */
export function Keeping({
  label,
  days,
  serverDays,
  backupDays,
  onChange,
}: {
  readonly label: string;
  /** 0 is for good; undefined: as the server says. */
  readonly days: number | undefined;
  /** Where a room may follow the server. */
  readonly serverDays?: number;
  /** How far backups go back, where that is known. */
  readonly backupDays?: number | undefined;
  readonly onChange: (days: number | undefined) => Promise<unknown>;
}) {
  const t = useT();
  const language = useLanguage((state) => state.language);
  const id = useId();
  const [wanted, setWanted] = useState<{ readonly days: number | undefined }>();
  const say = (some: number) => (some === FOR_GOOD ? t("keep.forever") : span(some, language));
  const held = (some: number | undefined) => some ?? serverDays ?? FOR_GOOD;
  const choose = (value: string) => {
    const next = value === AS_SERVER ? undefined : Number(value);
    if (isShorter(held(next), held(days))) {
      setWanted({ days: next });
    } else {
      void onChange(next);
    }
  };
  const choices = [...new Set([...USUAL, ...(days === undefined ? [] : [days])])];
  return (
    <Setting
      id={id}
      label={label}
      hint={
        backupDays === undefined
          ? t("keep.hint")
          : t("keep.hint.backups", { time: span(backupDays, language) })
      }
    >
      <select
        aria-labelledby={id}
        value={days ?? AS_SERVER}
        onChange={(event) => choose(event.target.value)}
        className="h-10 max-w-full rounded-lg border border-edge bg-raise px-2 md:h-9"
      >
        {serverDays !== undefined && (
          <option value={AS_SERVER}>{t("keep.server", { time: say(serverDays) })}</option>
        )}
        {choices
          .sort((a, b) => a - b)
          .map((one) => (
            <option key={one} value={one}>
              {say(one)}
            </option>
          ))}
      </select>
      {wanted !== undefined && (
        <ConfirmDialog
          title={t("keep.sure.title")}
          hint={t("keep.sure.hint", { time: say(held(wanted.days)) })}
          action={t("keep.sure")}
          onClose={() => setWanted(undefined)}
          onConfirm={() => onChange(wanted.days)}
        />
      )}
    </Setting>
  );
}

/** Whether some of what is kept now would go. */
function isShorter(next: number, now: number): boolean {
  return next !== FOR_GOOD && (now === FOR_GOOD || next < now);
}

/** In years where that is a whole number of them. */
export function span(days: number, language: Language): string {
  const unit = days % YEAR === 0 ? "year" : "day";
  const format = new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" });
  return format.format(unit === "year" ? days / YEAR : days);
}
