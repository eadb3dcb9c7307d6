import { type ComponentProps, useId, useRef } from "react";
import type { Field } from "./field";
import { MessageInput } from "./MessageInput";

/** A labelled message input for the form of a dialog. Ctrl+Enter submits the form. */
export function MessageField({
  label,
  error,
  ...rest
}: Pick<ComponentProps<typeof MessageInput>, "room" | "text" | "onChange" | "data-autofocus"> & {
  readonly label: string;
  readonly error: string | undefined;
}) {
  const field = useRef<Field>(null);
  const noteId = useId();
  return (
    <div>
      <p aria-hidden="true" className="mb-1.5 text-sm font-semibold">
        {label}
      </p>
      <MessageInput
        {...rest}
        field={field}
        isInForm
        aria-label={label}
        aria-invalid={error !== undefined}
        aria-describedby={noteId}
        onSubmit={() => field.current?.element.closest("form")?.requestSubmit()}
      />
      <p id={noteId} aria-live="polite" className="phrases mt-1.5 text-fine text-danger">
        {error}
      </p>
    </div>
  );
}
