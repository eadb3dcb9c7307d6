import { IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { type ReactNode, Suspense } from "react";
import { BlockText } from "../../../content/BlockText";

/** An ephemeral bot response that only this user sees, until they dismiss it or leave the page. */
export function EphemeralMessage({
  text,
  blocksSlot,
  onClose,
  children,
}: {
  readonly text: string;
  /** Replaces the text once it has loaded. */
  readonly blocksSlot?: ReactNode;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}) {
  const t = useT();
  const textSlot = (
    <div data-prose className="text-body wrap-anywhere text-ink">
      <BlockText text={text} />
    </div>
  );
  return (
    <div className="my-1 flex w-fit max-w-full items-start gap-2 rounded-xl border border-dashed border-edge py-1.5 pe-1 ps-3">
      <div className="min-w-0 flex-1 pb-0.5">
        <p className="text-xs leading-5 text-ink-faint">{t("bots.onlyYou")}</p>
        <Suspense fallback={textSlot}>{blocksSlot || textSlot}</Suspense>
        {children}
      </div>
      <IconButton label={t("bots.putAway")} onClick={onClose} className="md:size-7">
        <X size={16} aria-hidden="true" />
      </IconButton>
    </div>
  );
}
