import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";

/** Replaces the message of a blocked user until the reader chooses to see it. */
export function CollapsedMessage({
  id,
  onShow,
}: {
  readonly id: string;
  readonly onShow: () => void;
}) {
  const t = useT();
  return (
    <p className="flex items-center gap-1 py-0.5 pe-2 ps-12 text-fine text-ink-faint md:ps-14">
      <span id={id}>{t("message.blocked")}</span>
      <Button
        kind="quiet"
        size="small"
        aria-describedby={id}
        onClick={({ currentTarget }) => {
          currentTarget.closest("article")?.focus(); // The button is about to be removed.
          onShow();
        }}
      >
        {t("message.blocked.show")}
      </Button>
    </p>
  );
}
