import { Archive } from "lucide-react";
import { useT } from "../../i18n/i18n";

/** Replaces the composer in an archived room. */
export function ArchivedNote() {
  const t = useT();
  return (
    <p className="phrases mx-3 mb-3 flex min-h-11 items-center justify-center gap-2 rounded-xl bg-wash px-4 py-2 text-sm text-ink-soft md:mx-5 print:hidden">
      <Archive size={17} aria-hidden="true" className="shrink-0" />
      <span>{t("room.archived.hint")}</span>
    </p>
  );
}
