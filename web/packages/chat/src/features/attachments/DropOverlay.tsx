import { usePortal } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { FileDown } from "lucide-react";
import { createPortal } from "react-dom";

/** An overlay on the drop target while files are dragged over it. */
export function DropOverlay({ over, title }: { readonly over: DOMRect; readonly title: string }) {
  const t = useT();
  const { left, top, width, height } = over;
  return createPortal(
    <div
      className="pointer-events-none fixed z-30 p-2.5"
      style={{ left, top, width, height }}
      data-testid="drop-hint"
    >
      <div className="flex size-full flex-col items-center justify-center gap-1 rounded-xl border-2 border-moss bg-surface/97 p-4 text-center">
        <FileDown size={36} strokeWidth={1.5} aria-hidden="true" className="mb-1 text-moss-text" />
        <p className="text-lg font-bold wrap-anywhere">{t("composer.drop", { name: title })}</p>
        <p className="phrases text-sm text-ink-soft">{t("composer.drop.hint")}</p>
      </div>
    </div>,
    usePortal(),
  );
}
