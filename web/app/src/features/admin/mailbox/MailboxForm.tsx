import { useChat } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { ConfigSecret, ConfigText } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";
import { RemoveButton, TestButton } from "../config/ConnectionActions";
import { EncryptionField, OAuthFields } from "../config/MailFields";

/** The IMAP settings. */
export function MailboxForm({ onSaved }: { readonly onSaved: () => void }) {
  const t = useT();
  const { admin } = useChat().client.api;
  return (
    <ConfigForm
      label={t("mailbox.title")}
      onSaved={onSaved}
      actionsSlot={
        <>
          <TestButton test={(values) => admin.testMailbox({ values })} />
          <RemoveButton
            address="mailbox.host"
            label={t("mailbox.remove")}
            hint={t("mailbox.remove.hint")}
          />
        </>
      }
    >
      <p className="phrases text-ink-soft">{t("mailbox.hint")}</p>
      <ConfigText
        name="mailbox.address"
        label={t("mailbox.address")}
        hint={t("mailbox.address.hint")}
        placeholder="chat@example.com"
      />
      <ConfigText name="mailbox.host" label={t("mailbox.host")} placeholder="imap.example.com" />
      <ConfigText name="mailbox.port" label={t("config.mail.port")} hint={t("mailbox.port.hint")} />
      <EncryptionField prefix="mailbox" />
      <ConfigText
        name="mailbox.username"
        label={t("config.mail.username")}
        hint={t("mailbox.username.hint")}
      />
      <ConfigSecret name="mailbox.password" label={t("config.mail.password")} />
      <OAuthFields prefix="mailbox" />
    </ConfigForm>
  );
}
