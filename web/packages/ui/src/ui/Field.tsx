import { type ComponentProps, type ReactNode, useId } from "react";
import { cx } from "./classes";

interface FieldProps extends Omit<ComponentProps<"input">, "id"> {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly error?: string | undefined;
  /** Shown inside the input, at its end. */
  readonly trailing?: ReactNode;
  /** Receives focus when its dialog opens. */
  readonly "data-autofocus"?: boolean;
}

/** A labelled text input with a hint or an error message. */
export function Field({ label, hint, error, trailing, className, ...rest }: FieldProps) {
  const id = useId();
  const noteId = `${id}-note`;
  const note = error ?? hint;
  return (
    <div className={className}>
      <label htmlFor={id} className="mb-1.5 block text-sm font-semibold">
        {label}
      </label>
      <div className="relative">
        <input
          // The padding for `trailing` must stay on its side.
          dir={trailing === undefined ? "auto" : undefined}
          {...rest}
          id={id}
          aria-invalid={error !== undefined}
          aria-describedby={note === undefined ? undefined : noteId}
          className={cx(
            "h-11 w-full rounded-lg border bg-surface px-3 text-base text-ink placeholder:text-ink-faint",
            error === undefined ? "border-line-strong" : "border-danger",
            trailing !== undefined && "pe-12",
          )}
        />
        {trailing !== undefined && (
          <div className="absolute inset-y-0 inset-e-1 flex items-center">{trailing}</div>
        )}
      </div>
      {note !== undefined && (
        <p
          id={noteId}
          className={cx("mt-1.5 text-[0.8125rem]", error ? "text-danger" : "text-ink-faint")}
        >
          {note}
        </p>
      )}
    </div>
  );
}
