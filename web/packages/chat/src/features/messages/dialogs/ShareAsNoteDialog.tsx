import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useChat } from "../../../chat/context";
import type { MessageDialogProps } from "./openDialog";

export default function ShareAsNoteDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const { changes } = useChat().client;
  return (
    <ConfirmDialog
      title={t("note.shareAs")}
      hint={t("note.shareAs.hint")}
      action={t("note.share")}
      onConfirm={async () => changes.shareAsNote(message)}
      onClose={onClose}
    />
  );
}
