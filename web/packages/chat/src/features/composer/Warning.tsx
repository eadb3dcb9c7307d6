import { ErrorNotice, IconButton } from "@kodama/ui";
import { Sentence, useT } from "@kodama/ui/i18n";
import { TriangleAlert, X } from "lucide-react";
import type { ReactNode } from "react";

/** A warning above the composer. */
export function Warning({
  text,
  error = null,
  onDismiss,
  children,
}: {
  readonly text: string;
  readonly error?: string | null;
  readonly onDismiss?: () => void;
  readonly children?: ReactNode;
}) {
  const t = useT();
  return (
    <div role="note" className="mx-auto w-full max-w-column px-3 pb-1.5 md:px-4">
      <div className="flex items-center gap-2.5 rounded-xl bg-warn-soft py-1 pe-1 ps-3 text-sm text-warn-ink">
        <TriangleAlert size={17} aria-hidden="true" className="shrink-0" />
        <div className="flex min-w-0 flex-1 flex-wrap items-center gap-x-3 gap-y-1.5 py-1 wrap-anywhere">
          <Sentence text={text} />
          {children}
        </div>
        {onDismiss && (
          <IconButton label={t("warning.dismiss")} onClick={onDismiss} className="max-md:size-11">
            <X size={16} aria-hidden="true" />
          </IconButton>
        )}
      </div>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </div>
  );
}
