import { cx } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useId, useState } from "react";
import { ConfigText, LockedNote } from "./ConfigFields";
import { useConfigValue } from "./ConfigForm";
import { parseQuantity, type Unit, unitName } from "./quantities";

const CONTROL = "h-11 rounded-lg border bg-surface px-3 text-base text-ink";

/** A duration or a size, as a number and a unit. The first unit is the default. */
export function ConfigQuantity({
  units,
  ...props
}: {
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly units: readonly [Unit, ...Unit[]];
}) {
  const { label, hint } = props;
  const t = useT();
  const language = useCurrentLanguage();
  const id = useId();
  const { setting, value, locked, error, set } = useConfigValue(props.name);
  const saved = setting?.value ? parseQuantity(setting.value) : { amount: "", unit: units[0] };
  const [chosen, setChosen] = useState(saved?.unit ?? units[0]);
  if (saved === undefined) {
    return <ConfigText {...props} />; // The stored value is invalid, or has another syntax.
  }
  const { amount = "", unit = chosen } = parseQuantity(value) ?? {};
  const change = (number: string, next: Unit) => {
    setChosen(next);
    const isSaved = number === saved.amount && next === saved.unit;
    set(isSaved ? (setting?.value ?? "") : number && number + next);
  };
  const note = error ?? hint;
  const border = error === undefined ? "border-line-strong" : "border-danger";
  return (
    <div>
      <label htmlFor={id} className="mb-1.5 block text-sm font-semibold">
        {label}
      </label>
      <div className="flex gap-2">
        <input
          id={id}
          type="number"
          step="any"
          min={0}
          value={amount}
          disabled={locked}
          aria-invalid={error !== undefined}
          aria-describedby={note && `${id}-note`}
          onChange={({ target }) => change(target.value, unit)}
          className={cx(CONTROL, border, "w-28")}
        />
        <select
          aria-label={t("config.unit", { name: label })}
          value={unit}
          disabled={locked}
          onChange={({ target }) => change(amount, target.value as Unit)}
          className={cx(CONTROL, border, "min-w-0")}
        >
          {[...new Set([...units, saved.unit])].map((one) => (
            <option key={one} value={one}>
              {unitName({ amount, unit: one }, language)}
            </option>
          ))}
        </select>
      </div>
      {note && (
        <p
          id={`${id}-note`}
          className={cx("mt-1.5 text-fine", error ? "text-danger" : "text-ink-faint")}
        >
          {note}
        </p>
      )}
      {locked && <LockedNote />}
    </div>
  );
}
