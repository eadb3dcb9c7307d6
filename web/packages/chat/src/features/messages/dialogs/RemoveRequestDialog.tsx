import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useChat } from "../../../chat/context";
import type { MessageDialogProps } from "./openDialog";

export default function RemoveRequestDialog({ message, onClose }: MessageDialogProps) {
  const t = useT();
  const { changes } = useChat().client;
  const title = t(`request.remove.${message.request?.kind ?? "task"}`);
  return (
    <ConfirmDialog
      title={title}
      hint={t("request.remove.hint")}
      action={title}
      onConfirm={() => changes.removeRequest(message)}
      onClose={onClose}
    />
  );
}
