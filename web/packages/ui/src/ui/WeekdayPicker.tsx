import { useLanguage } from "../i18n/i18n";
import { cx } from "./classes";

const WEEK = [1, 2, 3, 4, 5, 6, 7];
/** The first of January 2024 was a Monday. */
const dateOf = (day: number) => new Date(2024, 0, day);

/** A multi-select for days of the week, where 1 is Monday. */
export function WeekdayPicker({
  label,
  days,
  onChange,
}: {
  readonly label: string;
  readonly days: readonly number[];
  readonly onChange: (days: readonly number[]) => void;
}) {
  const language = useLanguage((state) => state.language);
  const named = (day: number, weekday: "short" | "long") =>
    dateOf(day).toLocaleDateString(language, { weekday });
  return (
    // biome-ignore lint/a11y/useSemanticElements: it may stand within a fieldset
    <div role="group" aria-label={label} className="flex gap-1">
      {WEEK.map((day) => (
        <button
          key={day}
          type="button"
          title={named(day, "long")}
          aria-pressed={days.includes(day)}
          onClick={() =>
            onChange(
              days.includes(day) ? days.filter((item) => item !== day) : [...days, day].sort(),
            )
          }
          className={cx(
            "size-9 rounded-lg text-fine font-semibold",
            days.includes(day) ? "bg-ink text-paper" : "bg-wash text-ink-soft hover:text-ink",
          )}
        >
          {named(day, "short").slice(0, 3)}
        </button>
      ))}
    </div>
  );
}
