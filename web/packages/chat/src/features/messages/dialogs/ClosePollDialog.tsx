import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useChat } from "../../../chat/context";
import type { MessageDialogProps } from "./openDialog";

export default function ClosePollDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const { changes } = useChat().client.api;
  return (
    <ConfirmDialog
      title={t("poll.close")}
      hint={t("poll.close.hint")}
      action={t("poll.close")}
      onConfirm={() =>
        changes.closePoll(message.roomId, message.seq, { messageId: message.messageId })
      }
      onClose={onClose}
    />
  );
}
