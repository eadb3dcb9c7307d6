/** A checkbox for an option of the message. */
export function Option({
  label,
  checked,
  onChange,
}: {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  return (
    <label className="flex min-h-6 items-center gap-2 px-1 pt-1 text-fine text-ink-soft max-md:min-h-11">
      <input
        type="checkbox"
        checked={checked}
        onChange={({ target }) => onChange(target.checked)}
        className="size-4 accent-(--ink)"
      />
      <span>{label}</span>
    </label>
  );
}
