import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { useChat } from "../../chat/context";
import { useName } from "../../chat/store/names";
import { setBlocked } from "./actions";

/** Explains what blocking does, and blocks the user after confirmation. */
export default function BlockDialog({
  userId,
  onClose,
}: {
  readonly userId: string;
  readonly onClose: () => void;
}) {
  const t = useT();
  const chat = useChat();
  return (
    <ConfirmDialog
      title={t("block.title", { name: useName(userId) })}
      hint={t("block.hint")}
      action={t("block.submit")}
      onClose={onClose}
      onConfirm={() => setBlocked(chat, userId, true)}
    />
  );
}
