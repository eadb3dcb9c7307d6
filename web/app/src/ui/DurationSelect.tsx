import { Setting } from "@kodama/ui";
import { useCurrentLanguage } from "@kodama/ui/i18n";
import { duration } from "../i18n/duration";

/** A settings row that selects a duration in seconds. A value set elsewhere is added to the presets. */
export function DurationSelect({
  label,
  hint,
  zeroLabel,
  presets,
  value,
  onChange,
}: {
  readonly label: string;
  readonly hint?: string;
  /** The label of the value 0, such as "Off". */
  readonly zeroLabel: string;
  readonly presets: readonly number[];
  readonly value: number;
  readonly onChange: (seconds: number) => void;
}) {
  const language = useCurrentLanguage();
  return (
    <Setting label={label} hint={hint}>
      <select
        aria-label={label}
        value={value}
        onChange={(event) => onChange(Number(event.target.value))}
        className="h-10 rounded-lg border border-edge bg-raise px-2 md:h-9"
      >
        {[...new Set([0, value, ...presets])]
          .sort((a, b) => a - b)
          .map((seconds) => (
            <option key={seconds} value={seconds}>
              {seconds === 0 ? zeroLabel : duration(seconds, language)}
            </option>
          ))}
      </select>
    </Setting>
  );
}
