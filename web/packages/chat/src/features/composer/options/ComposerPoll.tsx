import { Button, IconButton } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";

/** The draft's unfinished poll, shown above the input. */
export default function ComposerPoll({
  onOpen,
  onRemove,
}: {
  readonly onOpen: () => void;
  readonly onRemove: () => void;
}) {
  const t = useT();
  return (
    <div className="flex items-center gap-1 px-2 pt-2">
      <Button size="small" onClick={onOpen}>
        {t("newPoll.continue")}
      </Button>
      <IconButton label={t("newPoll.discard")} onClick={onRemove} className="md:size-8">
        <X size={16} aria-hidden="true" />
      </IconButton>
    </div>
  );
}
