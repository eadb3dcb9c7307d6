import { type KeyboardEvent, useId } from "react";
import { cx } from "./classes";
import { logicalKey } from "./direction";
import { Setting } from "./Setting";

function selectByKey(event: KeyboardEvent<HTMLElement>): void {
  const radios = [...event.currentTarget.querySelectorAll("button")];
  const at = radios.indexOf(event.target as HTMLButtonElement);
  const to = {
    ArrowLeft: at - 1,
    ArrowUp: at - 1,
    ArrowRight: at + 1,
    ArrowDown: at + 1,
    Home: 0,
    End: -1,
  }[logicalKey(event)];
  if (to !== undefined && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    const radio = radios.at(to % radios.length);
    radio?.focus();
    radio?.click();
  }
}

/** A segmented radio group. It does not use Radix, because the inbox shows it on the first load. */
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
  const tabStop = options.find((option) => option.value === value) ?? options[0];
  const choiceSlot = (
    <div
      role="radiogroup"
      aria-labelledby={id}
      onKeyDown={selectByKey}
      className="inline-flex max-w-full flex-wrap rounded-xl bg-wash p-0.75"
    >
      {options.map((option) => (
        // biome-ignore lint/a11y/useSemanticElements: the whole segment is the control
        <button
          type="button"
          role="radio"
          key={option.value}
          aria-checked={option.value === value}
          tabIndex={option === tabStop ? 0 : -1}
          onClick={() => option.value !== value && onChange(option.value)}
          className={cx(
            "rounded-lg text-fine leading-tight font-semibold whitespace-nowrap text-ink-soft hover:text-ink aria-checked:bg-raise aria-checked:text-ink aria-checked:shadow-[0_0_0_1px_var(--edge)]",
            compact ? "min-h-7 px-2.5" : "min-h-9 px-3 md:min-h-7",
          )}
        >
          {option.label}
        </button>
      ))}
    </div>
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
