import * as RadioGroup from "@radix-ui/react-radio-group";
import { useId } from "react";
import { cx } from "./classes";
import { direction } from "./direction";
import { Setting } from "./Setting";

/** A segmented radio group. */
export function SegmentedControl<T extends string>({
  label,
  value,
  options,
  compact = false,
  onChange,
}: {
  readonly label: string;
  readonly value: T;
  readonly options: readonly {
    readonly value: T;
    readonly label: string;
  }[];
  /** Shows the label only to screen readers. Otherwise the group renders as a settings row. */
  readonly compact?: boolean;
  readonly onChange: (value: T) => void;
}) {
  const id = useId();
  const choiceSlot = (
    <RadioGroup.Root
      aria-labelledby={id}
      dir={direction()}
      value={value}
      onValueChange={(next) => onChange(next as T)}
      // In a form, Radix adds invisible inputs, which would extend the scrollable area.
      className="inline-flex max-w-full flex-wrap rounded-xl bg-wash p-0.75 [&_input]:hidden"
    >
      {options.map((option) => (
        <RadioGroup.Item
          key={option.value}
          value={option.value}
          className={cx(
            "rounded-lg text-fine leading-tight font-semibold whitespace-nowrap text-ink-soft hover:text-ink aria-checked:bg-raise aria-checked:text-ink aria-checked:shadow-[0_0_0_1px_var(--edge)]",
            compact ? "min-h-7 px-2.5" : "min-h-9 px-3 md:min-h-7",
          )}
        >
          {option.label}
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
  return compact ? (
    <div>
      <p id={id} className="sr-only">
        {label}
      </p>
      {choiceSlot}
    </div>
  ) : (
    <Setting id={id} label={label}>
      {choiceSlot}
    </Setting>
  );
}
