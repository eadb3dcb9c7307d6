import { Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { MessagesSquare } from "lucide-react";
import { useCachedMessage } from "../../chat/store/useCachedMessage";
import { Excerpt } from "../messages/Excerpt";

/** A link to the thread, shown above a reply that also appears in the room. */
export default function ThreadLabel({
  roomId,
  rootSeq,
}: {
  readonly roomId: string;
  readonly rootSeq: number;
}) {
  const t = useT();
  const root = useCachedMessage(roomId, rootSeq);
  return (
    <Link
      to={{ page: "room", roomId, panel: "thread", root: rootSeq }}
      className="mb-0.5 flex h-6 w-fit max-w-full items-center gap-2 rounded-md pe-1.5 text-fine text-ink-faint hover:bg-wash max-md:min-h-8"
    >
      <MessagesSquare size={14} aria-hidden="true" className="shrink-0" />
      <span className="shrink-0">{t("thread.title")}</span>
      {root !== undefined && <Excerpt message={root} />}
    </Link>
  );
}
