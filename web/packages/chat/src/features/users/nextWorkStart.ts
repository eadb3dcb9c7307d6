import {
  fromDate,
  getDayOfWeek,
  parseTime,
  toCalendarDate,
  toCalendarDateTime,
} from "@internationalized/date";
import type { WorkingHours } from "@kodama/client";
import { isAtWork } from "./workingHours";

/** Returns the start of a user's next shift, or undefined if the user is at work. */
export function nextWorkStart(hours: WorkingHours, now: Date): Date | undefined {
  if (isAtWork(hours, now)) {
    return undefined;
  }
  const today = toCalendarDate(fromDate(now, hours.timeZone));
  return Array.from({ length: 8 }, (_, days) => today.add({ days }))
    .filter((day) => hours.days.includes(getDayOfWeek(day, "en", "mon") + 1))
    .map((day) => toCalendarDateTime(day, parseTime(hours.from)).toDate(hours.timeZone))
    .find((start) => start > now);
}
