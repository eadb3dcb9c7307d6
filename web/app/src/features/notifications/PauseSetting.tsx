import { Button, ErrorNotice } from "@kodama/ui";
import { daysBetween, useDates, useT } from "@kodama/ui/i18n";
import { useId, useRef } from "react";
import { usePausedUntil } from "./pause";
import { useSettingsChange } from "./useSettingsChange";

/** "Until tomorrow" ends at this local hour, so that it does not end during the night. */
const MORNING_HOUR = 8;

const DURATIONS = [
  ["notify.pause.30m", (now: Date) => new Date(now.getTime() + 30 * 60_000)],
  ["notify.pause.1h", (now: Date) => new Date(now.getTime() + 60 * 60_000)],
  [
    "notify.pause.tomorrow",
    (now: Date) => new Date(now.getFullYear(), now.getMonth(), now.getDate() + 1, MORNING_HOUR),
  ],
] as const;

/** Pauses and resumes notifications on all of the user's devices. */
export function PauseSetting() {
  const t = useT();
  const dates = useDates();
  const id = useId();
  const group = useRef<HTMLFieldSetElement>(null);
  const until = usePausedUntil();
  const { save, isBusy, error } = useSettingsChange();
  const pause = (key: string, end: Date) => {
    const pausedUntil = end.toISOString();
    void save(
      key,
      () => ({ pausedUntil }),
      (api) => api.pauseNotifications(pausedUntil),
    );
  };
  const resume = () => {
    group.current?.focus(); // The button disappears.
    void save(
      "resume",
      () => ({ pausedUntil: undefined }),
      (api) => api.resumeNotifications(),
    );
  };
  const time = until && (daysBetween(new Date(), until) ? dates.dateTime : dates.time)(until);
  return (
    <fieldset ref={group} tabIndex={-1} aria-labelledby={id} className="min-w-0 py-3 outline-none">
      <p id={id}>{t("notify.pause")}</p>
      <p aria-live="polite" className="phrases text-fine text-ink-faint">
        {time ? t("notify.pause.until", { time }) : t("notify.pause.hint")}
      </p>
      <div className="mt-2 flex flex-wrap gap-2">
        {DURATIONS.map(([label, endAfter]) => (
          <Button
            key={label}
            busy={isBusy(label)}
            onClick={() => pause(label, endAfter(new Date()))}
          >
            {t(label)}
          </Button>
        ))}
        {until && (
          <Button kind="primary" busy={isBusy("resume")} onClick={resume}>
            {t("notify.resume")}
          </Button>
        )}
      </div>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </fieldset>
  );
}
