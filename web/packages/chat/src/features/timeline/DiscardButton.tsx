import { useT } from "@kodama/ui/i18n";
import { ConfirmButton } from "@kodama/ui/requests";
import { useChat } from "../../chat/context";

/** Discards a rejected message after a confirmation. */
export default function DiscardButton({
  clientId,
  className,
}: {
  readonly clientId: string;
  readonly className: string;
}) {
  const t = useT();
  const { client } = useChat();
  return (
    <ConfirmButton
      kind="quiet"
      className={className}
      title={t("message.discard.title")}
      hint={t("confirm.permanent")}
      onConfirm={() => client.discard(clientId)}
    >
      {t("message.discard")}
    </ConfirmButton>
  );
}
