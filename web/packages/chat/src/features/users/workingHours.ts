import type { WorkingHours } from "@kodama/client";

/** The local day of the week (1 is Monday) and time of day in a time zone. */
export interface LocalTime {
  readonly day: number;
  /** Such as `09:05`. */
  readonly time: string;
}

const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/** Returns undefined if the browser does not know the time zone. */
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

/** Returns the time of day, such as `09:05`, at an offset from UTC in seconds. */
export function timeAtOffset(utcOffsetS: number, now: Date): string {
  return new Date(now.getTime() + utcOffsetS * 1000).toISOString().slice(11, 16);
}

/**
 * Whether a time is within the working hours. Hours past midnight belong to the day on which the
 * shift starts.
 */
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
