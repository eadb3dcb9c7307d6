import type { WorkingHours } from "@kodama/client";

/** Day of the week, 1 for Monday, and time of day where somebody works. */
export interface LocalTime {
  readonly day: number;
  /** Such as `09:05`. */
  readonly time: string;
}

const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/** Nothing for a time zone that this browser does not know. */
export function localTimeAt(timeZone: string, now: Date): LocalTime | undefined {
  try {
    const parts = new Intl.DateTimeFormat("en-GB", {
      timeZone,
      weekday: "short",
      hour: "2-digit",
      minute: "2-digit",
    }).formatToParts(now);
    const part = (type: string) => parts.find((part) => part.type === type)?.value ?? "";
    return {
      day: DAYS.indexOf(part("weekday")) + 1,
      time: `${part("hour")}:${part("minute")}`,
    };
  } catch {
    return undefined;
  }
}

/** Whether somebody works now; hours beyond midnight belong to the day on which they begin. */
export function isAtWork({ days, from, to, timeZone }: WorkingHours, now: Date): boolean {
  const clock = localTimeAt(timeZone, now);
  if (clock === undefined) {
    return true;
  }
  const { day, time } = clock;
  const dayBefore = day === 1 ? 7 : day - 1;
  return from < to
    ? days.includes(day) && time >= from && time < to
    : (days.includes(day) && time >= from) || (days.includes(dayBefore) && time < to);
}
