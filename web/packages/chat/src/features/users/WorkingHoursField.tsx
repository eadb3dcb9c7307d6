import type { WorkingHours } from "@kodama/client";
import { Switch, TimeInput, TimeZoneNote, WeekdayPicker } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useId } from "react";

/** Edits the user's working hours. New ones use the browser's time zone. */
export function WorkingHoursField({
  hours,
  onChange,
}: {
  readonly hours: WorkingHours | null;
  readonly onChange: (hours: WorkingHours | null) => void;
}) {
  const t = useT();
  const id = useId();
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return (
    <fieldset>
      <div className="flex items-center justify-between gap-4">
        <legend id={id} className="text-sm font-semibold">
          {t("profile.hours")}
        </legend>
        <Switch
          label={t("profile.hours")}
          isOn={hours !== null}
          onChange={(isOn) =>
            onChange(isOn ? { days: [1, 2, 3, 4, 5], from: "09:00", to: "18:00", timeZone } : null)
          }
        />
      </div>
      <p className="phrases mt-1 text-[0.8125rem] text-ink-faint">{t("profile.hours.hint")}</p>
      {hours !== null && (
        <div className="mt-2.5 flex flex-wrap items-center gap-x-4 gap-y-2.5">
          <WeekdayPicker
            label={t("profile.hours.days")}
            days={hours.days}
            onChange={(days) => onChange({ ...hours, days })}
          />
          <div className="flex items-center gap-2">
            <TimeInput
              label={t("profile.hours.from")}
              value={hours.from}
              onChange={(from) => from !== hours.to && onChange({ ...hours, from })}
            />
            <span aria-hidden="true">–</span>
            <TimeInput
              label={t("profile.hours.to")}
              value={hours.to}
              onChange={(to) => to !== hours.from && onChange({ ...hours, to })}
            />
          </div>
        </div>
      )}
      {hours && (
        <TimeZoneNote
          zone={hours.timeZone}
          onChange={(timeZone) => onChange({ ...hours, timeZone })}
        />
      )}
    </fieldset>
  );
}
