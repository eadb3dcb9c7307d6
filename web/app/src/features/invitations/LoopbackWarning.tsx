import { useT } from "@kodama/ui/i18n";
import { TriangleAlert } from "lucide-react";
import { isLoopback } from "./loopback";

/** Warns that a link or its QR code does not work on other devices, if that is so. */
export function LoopbackWarning({ url }: { readonly url: string }) {
  const t = useT();
  return (
    isLoopback(url) && (
      <p
        role="note"
        className="flex gap-2 rounded-lg bg-warn-soft px-3 py-2.5 text-sm text-warn-ink"
      >
        <TriangleAlert size={16} aria-hidden="true" className="mt-0.5 shrink-0" />
        <span className="phrases">{t("invite.loopback", { host: new URL(url).hostname })}</span>
      </p>
    )
  );
}
