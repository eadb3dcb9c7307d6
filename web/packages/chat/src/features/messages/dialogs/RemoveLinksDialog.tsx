import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useChat } from "../../../chat/context";
import type { MessageDialogProps } from "./openDialog";

export default function RemoveLinksDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const { changes } = useChat().client.api;
  return (
    <ConfirmDialog
      title={t("links.remove")}
      hint={t("links.remove.hint")}
      action={t("links.remove")}
      onConfirm={() =>
        changes.removeLinks(message.roomId, message.seq, { messageId: message.messageId })
      }
      onClose={onClose}
    />
  );
}
