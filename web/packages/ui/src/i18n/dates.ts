import { type Language, type Translate, useCurrentLanguage, useT } from "./i18n";
import { once } from "./once";

/** Formats times, dates and durations for one language, in local time. */
export interface Dates {
  /** `14:05` or `2:05 PM` */
  time(date: Date): string;
  /** For lists: the time if it is today, otherwise the day. */
  brief(date: Date, now: Date): string;
  /** A day label: today, yesterday, or the full date. */
  day(date: Date, now: Date): string;
  /** The day label between messages, which includes the date for today too. */
  separator(date: Date, now: Date): string;
  /** `Sun 14 Mar`, or the whole date in another year. */
  shortDay(date: Date, now: Date): string;
  /** `14 March 2027` */
  date(date: Date): string;
  /** `14 March 2027 14:05` */
  dateTime(date: Date): string;
  /** The full date and time, for tooltips. */
  full(date: Date): string;
  /** `3 d 4 h` */
  span(seconds: number): string;
}

/**
 * Names of days and months are in the language of the app. If the browser has that language too, its
 * region decides the order of a date and the clock. Otherwise, English gets day, month and 24 hours.
 */
export function dates(language: Language, t: Translate): Dates {
  const isJapanese = language === "ja";
  // Some browsers report tags that Intl rejects, such as en-US@posix.
  const regional = new RegExp(`^${language}\\b(-[a-z]{2}\\b)?`, "i").exec(navigator.language)?.[0];
  // Date fields and search filters use this calendar and these digits in every language.
  const locale = `${regional ?? (language === "en" ? "en-GB" : language)}-u-ca-gregory-nu-latn`;
  const format = (options: Intl.DateTimeFormatOptions) =>
    once(() => new Intl.DateTimeFormat(locale, options));
  const time = format(isJapanese ? { hour: "2-digit", minute: "2-digit" } : { timeStyle: "short" });
  const dayOfYear = format({ month: "short", day: "numeric" });
  const shortDay = format({ weekday: "short", month: "short", day: "numeric" });
  const dayOfWeek = format({ weekday: "short" });
  const date = format({ year: "numeric", month: "numeric", day: "numeric" });
  const weekday = isJapanese ? "short" : "long";
  const day = format({ weekday, month: "long", day: "numeric" });
  const dayAndYear = format({ weekday, year: "numeric", month: "long", day: "numeric" });
  const whole = format({ dateStyle: "long" });
  const full = format({ dateStyle: "full", timeStyle: "medium" });
  const unit = (value: number, name: "day" | "hour" | "minute" | "second") =>
    new Intl.NumberFormat(locale, { style: "unit", unit: name, unitDisplay: "short" }).format(
      value,
    );
  const dayOf = (at: Date, now: Date) => {
    const days = daysBetween(at, now);
    if (days === 0) {
      return t("history.today");
    }
    if (days === 1) {
      return t("history.yesterday");
    }
    return (at.getFullYear() === now.getFullYear() ? day : dayAndYear)().format(at);
  };
  return {
    time: (at) => time().format(at),
    brief: (at, now) => {
      const days = daysBetween(at, now);
      if (days <= 0) {
        return time().format(at);
      }
      if (days === 1) {
        return t("history.yesterday");
      }
      if (days < 7) {
        return dayOfWeek().format(at);
      }
      return (at.getFullYear() === now.getFullYear() ? dayOfYear : date)().format(at);
    },
    day: dayOf,
    separator: (at, now) =>
      daysBetween(at, now) === 0
        ? t("history.today.date", { date: day().format(at) })
        : dayOf(at, now),
    shortDay: (at, now) => (at.getFullYear() === now.getFullYear() ? shortDay : date)().format(at),
    date: (at) => whole().format(at),
    dateTime: (at) => `${whole().format(at)} ${time().format(at)}`,
    full: (at) => full().format(at),
    span: (seconds) => {
      if (seconds < 60) {
        return unit(Math.max(0, Math.floor(seconds)), "second");
      }
      const minutes = Math.floor(seconds / 60);
      if (minutes < 60) {
        return unit(minutes, "minute");
      }
      const hours = Math.floor(minutes / 60);
      if (hours < 24) {
        return `${unit(hours, "hour")} ${unit(minutes % 60, "minute")}`;
      }
      return `${unit(Math.floor(hours / 24), "day")} ${unit(hours % 24, "hour")}`;
    },
  };
}

/** Returns the number of local calendar days between two times, or 0 on the same day. */
export function daysBetween(from: Date, to: Date): number {
  const midnight = (date: Date) => Date.UTC(date.getFullYear(), date.getMonth(), date.getDate());
  return Math.round((midnight(to) - midnight(from)) / 86_400_000);
}

/** Cached, because creating the formatters takes a millisecond and every message shows a time. */
const cache = new Map<Language, Dates>();

export function useDates(): Dates {
  const language = useCurrentLanguage();
  const t = useT();
  const created = cache.get(language) ?? dates(language, t);
  cache.set(language, created);
  return created;
}
