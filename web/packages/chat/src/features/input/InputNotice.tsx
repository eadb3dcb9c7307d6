/** A line inside the input about the last paste, with an optional action. */
export function InputNotice({
  text,
  action,
  onAction,
}: {
  readonly text: string;
  readonly action?: string | undefined;
  readonly onAction?: (() => void) | undefined;
}) {
  return (
    <p className="flex min-h-7 flex-wrap items-center gap-x-2 px-3 pb-1 text-fine text-ink-soft">
      <span role="status">{text}</span>
      {onAction && (
        <button
          type="button"
          onClick={onAction}
          className="min-h-7 underline decoration-dotted underline-offset-3 hover:text-ink"
        >
          {action}
        </button>
      )}
    </p>
  );
}
