import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { ConfirmDialog } from "../../../requests/ConfirmDialog";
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
