import type { WorkingHours } from "@kodama/client";
import { Button } from "@kodama/ui";
import { isolateName, Sentence, useDates, useT } from "@kodama/ui/i18n";
import { useMemo } from "react";
import { useMinute } from "../../users/useMinute";
import { isAtWork, localTimeAt } from "../../users/workingHours";

/** Suggests sending later while the recipient is outside working hours. */
export default function AfterHoursNote({
  name,
  hours,
  onSchedule,
}: {
  readonly name: string;
  readonly hours: WorkingHours;
  readonly onSchedule: () => void;
}) {
  const t = useT();
  const dates = useDates();
  const now = useMinute();
  const clock = useMemo(
    () => !isAtWork(hours, now) && localTimeAt(hours.timeZone, now),
    [hours, now],
  );
  if (!clock) {
    return null;
  }
  const time = dates.time(new Date(`2000-01-01T${clock.time}`));
  return (
    <div role="status" className="flex items-center gap-2 px-3 pb-1 text-xs text-ink-soft">
      <p className="phrases min-w-0 wrap-anywhere">
        <Sentence text={t("scheduled.afterHours", { name: isolateName(name), time })} />
      </p>
      <Button kind="quiet" size="small" onClick={onSchedule}>
        {t("composer.later")}
      </Button>
    </div>
  );
}
