import { type ComponentProps, useId } from "react";
import { textDirection } from "../text/textDirection";
import { cx } from "./classes";

/** A labelled multi-line input with a hint or an error message. */
export function TextAreaField({
  label,
  hint,
  error,
  ...rest
}: ComponentProps<"textarea"> & {
  readonly label: string;
  readonly hint?: string;
  readonly error?: string | undefined;
}) {
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="mb-1.5 block text-sm font-semibold">
        {label}
      </label>
      <textarea
        rows={3}
        dir={textDirection(String(rest.value ?? ""))}
        {...rest}
        id={id}
        aria-invalid={error !== undefined}
        aria-describedby={`${id}-note`}
        className={cx(
          "block w-full rounded-lg border bg-surface px-3 py-2 text-base",
          error ? "border-danger" : "border-line-strong",
        )}
      />
      <p
        id={`${id}-note`}
        aria-live="polite"
        className={cx("phrases mt-1.5 text-fine", error ? "text-danger" : "text-ink-faint")}
      >
        {error ?? hint}
      </p>
    </div>
  );
}
