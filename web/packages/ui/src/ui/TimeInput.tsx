import { cx } from "./classes";

/** An input for a time of day. It cannot be cleared. */
export function TimeInput({
  label,
  value,
  className,
  onChange,
}: {
  readonly label: string;
  readonly value: string;
  readonly className?: string;
  readonly onChange: (value: string) => void;
}) {
  return (
    <input
      type="time"
      aria-label={label}
      value={value}
      onChange={(event) => event.target.value !== "" && onChange(event.target.value)}
      className={cx("h-10 min-w-0 rounded-lg border border-edge bg-raise px-3 md:h-9", className)}
    />
  );
}
