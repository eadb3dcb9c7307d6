import type { RequestInput } from "@kodama/client";
import { Button, IconButton } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { useUsers } from "../../../chat/store/useUsers";
import { formatDue } from "../../tasks/DueLabel";

/** The draft's task or approval, shown above the input. */
export default function ComposerRequest({
  request,
  onOpen,
  onRemove,
}: {
  readonly request: RequestInput;
  readonly onOpen: () => void;
  readonly onRemove: () => void;
}) {
  const t = useT();
  const names = useUsers(request.assigneeIds).map(({ displayName }) => displayName);
  const when = formatDue(request, useDates(), useToday());
  const parts = [
    t(`request.kind.${request.kind}`),
    when && t("request.due", { when }),
    names.join(", "),
  ];
  return (
    <div className="flex items-center gap-1 px-2 pt-2">
      <Button size="small" aria-haspopup="dialog" className="min-w-0" onClick={onOpen}>
        <span className="truncate">{parts.filter(Boolean).join(" · ")}</span>
      </Button>
      <IconButton
        label={t(`request.remove.${request.kind}`)}
        onClick={onRemove}
        className="md:size-8"
      >
        <X size={16} aria-hidden="true" />
      </IconButton>
    </div>
  );
}
