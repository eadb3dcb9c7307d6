import { Button, cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Fragment, type ReactNode, useState } from "react";
import { LeavePrompt } from "../../ui/LeavePrompt";

/**
 * The form for all server settings. While it has unsaved changes, the Save bar stays in view and
 * leaving the page needs a confirmation.
 */
export function SettingsForm({
  label,
  isChanged,
  isValid = true,
  busy,
  savedText,
  errorSlot,
  onSave,
  onDiscard,
  children,
}: {
  readonly label: string;
  readonly isChanged: boolean;
  readonly isValid?: boolean;
  readonly busy: boolean;
  /** Set after a successful save. */
  readonly savedText: string | false;
  /** Shown in the bar. */
  readonly errorSlot: ReactNode;
  readonly onSave: () => void;
  readonly onDiscard: () => void;
  readonly children: ReactNode;
}) {
  const t = useT();
  /** Discarding also resets the state that fields keep themselves. */
  const [discards, setDiscards] = useState(0);
  return (
    <form
      aria-label={label}
      data-prevents-reload={isChanged || undefined}
      // The margin keeps a focused control above the bar.
      className="space-y-4 pt-3 [&_:focus]:scroll-mb-24"
      onSubmit={(event) => {
        event.preventDefault();
        // React also bubbles the events of a dialog's form to here.
        if (event.target === event.currentTarget) {
          onSave();
        }
      }}
    >
      <Fragment key={discards}>{children}</Fragment>
      <div
        className={cx(
          "border-t bg-paper py-3",
          isChanged || savedText ? "sticky bottom-0 z-10 border-line" : "border-transparent",
        )}
      >
        {errorSlot && <div className="mb-2 max-h-[40dvh] overflow-y-auto">{errorSlot}</div>}
        <div className="flex flex-wrap items-center gap-2">
          <Button type="submit" kind="primary" busy={busy} disabled={!isChanged || !isValid}>
            {t("config.save")}
          </Button>
          {isChanged && (
            <Button
              kind="quiet"
              disabled={busy}
              onClick={({ currentTarget }) => {
                currentTarget.closest("main")?.focus(); // The button is about to be removed.
                setDiscards(discards + 1);
                onDiscard();
              }}
            >
              {t("dialog.discard")}
            </Button>
          )}
          <p role="status" className="text-fine text-ink-soft">
            {isChanged ? t("config.unsaved") : savedText || ""}
          </p>
        </div>
      </div>
      {isChanged && <LeavePrompt />}
    </form>
  );
}
