import { IconButton, userColor } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { useCachedMessage } from "../../chat/store/useCachedMessage";
import { Excerpt } from "../messages/Excerpt";

/** The quoted message, shown above the input. */
export default function ComposerQuote({
  roomId,
  seq,
  onRemove,
}: {
  readonly roomId: string;
  readonly seq: number;
  readonly onRemove: () => void;
}) {
  const t = useT();
  const message = useCachedMessage(roomId, seq);
  return (
    <div className="flex items-center gap-1 pt-1.5 pe-1 ps-3">
      <p
        {...(message && userColor(message.userId))}
        className="flex min-w-0 flex-1 border-s-3 border-name/60 ps-2.5 text-fine"
      >
        <span className="sr-only">{t("message.quoted")}</span>
        {message === undefined ? <span>{t("drafts.quote")}</span> : <Excerpt message={message} />}
      </p>
      <IconButton label={t("composer.quote.remove")} onClick={onRemove} className="md:size-8">
        <X size={16} aria-hidden="true" />
      </IconButton>
    </div>
  );
}
