import { useT } from "@kodama/ui/i18n";
import { Archive, Megaphone } from "lucide-react";

/** Replaces the composer in a room that is archived or where only admins post. */
export default function ReadOnlyNote({ archived }: { readonly archived: boolean }) {
  const t = useT();
  const Icon = archived ? Archive : Megaphone;
  return (
    <p className="phrases mx-3 mb-3 flex min-h-11 items-center justify-center gap-2 rounded-xl bg-wash px-4 py-2 text-sm text-ink-soft md:mx-5 print:hidden">
      <Icon size={17} aria-hidden="true" className="shrink-0" />
      <span>{t(archived ? "room.archived.hint" : "composer.adminsOnly")}</span>
    </p>
  );
}
