import {
  type CalendarDateTime,
  fromDate,
  getDayOfWeek,
  parseDateTime,
  Time,
  toCalendarDate,
  toCalendarDateTime,
} from "@internationalized/date";

/** The values of a date input and a time input, such as `2027-03-14` and `09:05`. */
export interface TimeFields {
  readonly date: string;
  readonly time: string;
}

export type ResolvedTime =
  | { readonly kind: "exact"; readonly at: Date }
  /** The clocks skip the time. `at` is later by the length of the gap. */
  | { readonly kind: "skipped"; readonly at: Date }
  /** The clocks show the time twice: first `at`, then `again`. */
  | { readonly kind: "repeated"; readonly at: Date; readonly again: Date };

export const PRESETS = ["halfHour", "hour", "tomorrow", "monday"] as const;
export type Preset = (typeof PRESETS)[number];

const MORNING = new Time(9);

/** Not cached, because a laptop changes its time zone while the app stays open. */
export function deviceTimeZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

export function fieldsOf(at: Date, timeZone: string): TimeFields {
  const text = toCalendarDateTime(fromDate(at, timeZone)).toString();
  return { date: text.slice(0, 10), time: text.slice(11, 16) };
}

/** Returns undefined if the fields are incomplete or invalid. */
export function resolveTime(
  { date, time }: TimeFields,
  timeZone: string,
): ResolvedTime | undefined {
  let local: CalendarDateTime;
  try {
    local = parseDateTime(`${date}T${time}`);
  } catch {
    return undefined;
  }
  const earlier = local.toDate(timeZone, "earlier");
  const later = local.toDate(timeZone, "later");
  if (earlier.getTime() === later.getTime()) {
    return { kind: "exact", at: earlier };
  }
  return toCalendarDateTime(fromDate(later, timeZone)).compare(local) === 0
    ? { kind: "repeated", at: earlier, again: later }
    : { kind: "skipped", at: later };
}

/** Minutes and hours are elapsed time. Days are calendar days, which can have 23 or 25 hours. */
export function presetTime(preset: Preset, now: Date, timeZone: string): Date {
  const local = fromDate(now, timeZone);
  if (preset === "halfHour" || preset === "hour") {
    return local.add({ minutes: preset === "hour" ? 60 : 30 }).toDate();
  }
  const days = preset === "tomorrow" ? 1 : 7 - getDayOfWeek(local, "en", "mon");
  return toCalendarDateTime(toCalendarDate(local).add({ days }), MORNING).toDate(timeZone);
}
