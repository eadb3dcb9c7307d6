import type { RepeatRule } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";

const WEEKS = { 1: "first", 2: "second", 3: "third", 4: "fourth" } as const;

/** Names day 1 (Monday) to 7. The first of January 2024 was a Monday. */
export function weekdayName(day: number, language: string): string {
  return new Date(2024, 0, day).toLocaleDateString(language, { weekday: "long" });
}

export function weekName(week: number, t: Translate): string {
  return t(`repeat.week.${WEEKS[week as keyof typeof WEEKS] ?? "last"}`);
}

/** Describes the days of a rule, such as "Every 2 weeks on Monday and Thursday". */
export function describeRule(rule: RepeatRule, t: Translate, language: string): string {
  const { kind, days = [], intervalWeeks = 1, dayOfMonth = 1, weekOfMonth = 1 } = rule;
  const names = new Intl.ListFormat(language).format(days.map((day) => weekdayName(day, language)));
  switch (kind) {
    case "weekly":
      if (intervalWeeks > 1) {
        return t("repeat.rule.weeks", { weeks: intervalWeeks, days: names });
      }
      return days.length === 7 ? t("repeat.rule.daily") : t("repeat.rule.weekly", { days: names });
    case "monthly_date":
      return dayOfMonth === 31
        ? t("repeat.rule.monthEnd")
        : t("repeat.rule.date", { day: dayOfMonth });
    case "monthly_weekday":
      return t("repeat.rule.weekday", { week: weekName(weekOfMonth, t), day: names });
    default:
      return t(`repeat.kind.${kind}`);
  }
}
