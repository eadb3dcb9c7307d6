import type { Message } from "@kodama/client";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { useName } from "../../chat/store/names";

/** Says who edited a note last, and when. */
export function LastEdit({ note }: { readonly note: Message }) {
  const t = useT();
  const name = useName(note.note?.editorId ?? note.userId);
  const when = useDates().brief(new Date(note.editedAt ?? note.timestamp), useToday());
  return (
    note.editedAt && (
      <span className="min-w-0 truncate text-fine text-ink-faint">
        {t("note.edited", { name, when })}
      </span>
    )
  );
}
