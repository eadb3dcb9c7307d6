import { type ReactNode, useId } from "react";

/** A titled group of settings. */
export function SettingGroup({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}) {
  const id = useId();
  return (
    <section aria-labelledby={id} className="mt-7">
      <h2 id={id} className="mb-2 text-base font-bold">
        {title}
      </h2>
      <div className="divide-y divide-line border-t border-line">{children}</div>
    </section>
  );
}

/** A settings row with a label, an optional hint and a control. */
export function Setting({
  id,
  label,
  hint,
  children,
}: {
  /** The label's element ID, for `aria-labelledby`. */
  readonly id?: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly children?: ReactNode;
}) {
  return (
    <div data-setting className="flex min-h-13 flex-wrap items-center gap-x-4 gap-y-2 py-2">
      <div className="min-w-36 flex-1">
        <p id={id}>{label}</p>
        {hint !== undefined && <p className="phrases text-fine text-ink-faint">{hint}</p>}
      </div>
      {children}
    </div>
  );
}

/** An on/off switch. */
export function Switch({
  label,
  isOn,
  disabled = false,
  onChange,
}: {
  readonly label: string;
  readonly isOn: boolean;
  readonly disabled?: boolean;
  readonly onChange: (isOn: boolean) => void;
}) {
  return (
    <input
      type="checkbox"
      role="switch"
      aria-label={label}
      aria-checked={isOn}
      checked={isOn}
      disabled={disabled}
      onChange={(event) => onChange(event.target.checked)}
      className="relative h-6 w-10 shrink-0 cursor-pointer appearance-none rounded-full bg-edge transition-colors before:absolute before:top-0.75 before:inset-s-0.75 before:size-4.5 before:rounded-full before:bg-paper before:transition-transform checked:bg-ink checked:before:translate-x-4 rtl:checked:before:-translate-x-4 disabled:opacity-50 forced-colors:border"
    />
  );
}
