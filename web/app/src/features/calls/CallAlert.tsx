import { Button } from "@kodama/ui";
import { restoreFocus } from "./focus";

/** An error message with one action, which removes it. */
export function CallAlert({
  text,
  action,
  onAction,
}: {
  readonly text: string;
  readonly action: string;
  readonly onAction: () => void;
}) {
  return (
    <div
      ref={restoreFocus}
      className="rise flex items-center justify-center gap-3 rounded-xl bg-danger-soft px-3 py-2"
    >
      <p role="alert" className="min-w-0 [word-break:normal] wrap-anywhere">
        {text}
      </p>
      <Button size="small" onClick={onAction}>
        {action}
      </Button>
    </div>
  );
}
