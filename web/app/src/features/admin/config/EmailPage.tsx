import { useChat } from "@kodama/chat";
import { ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { ConfigSecret, ConfigSelect, ConfigText, MoreFields } from "./ConfigFields";
import { ConfigForm, useConfigForm } from "./ConfigForm";
import { ConfigQuantity } from "./ConfigQuantity";
import { RemoveButton, TestButton } from "./ConnectionActions";
import { EncryptionField, OAuthFields } from "./MailFields";

/** The SMTP settings. */
export default function EmailPage() {
  const t = useT();
  const { config } = useChat().client.api.admin;
  const [to, setTo] = useState("");
  return (
    <ConfigForm
      label={t("section.email")}
      actionsSlot={
        <>
          <TestButton test={(values) => config.testEmail(values, to.trim() || undefined)} />
          <RemoveButton
            address="mail.host"
            label={t("config.mail.remove")}
            hint={t("config.mail.remove.hint")}
          />
        </>
      }
    >
      <p className="phrases text-ink-soft">{t("config.mail.hint")}</p>
      <PublicUrlNotice />
      <ConfigText name="mail.host" label={t("config.mail.host")} placeholder="smtp.example.com" />
      <ConfigText
        name="mail.port"
        label={t("config.mail.port")}
        hint={t("config.mail.port.hint")}
      />
      <EncryptionField prefix="mail" />
      <ConfigText name="mail.username" label={t("config.mail.username")} />
      <ConfigSecret name="mail.password" label={t("config.mail.password")} />
      <ConfigText name="mail.from" label={t("config.mail.from")} placeholder="chat@example.com" />
      <OAuthFields prefix="mail" />
      <MoreFields title={t("config.advanced")}>
        <ConfigSelect
          name="mail.missed-messages"
          label={t("config.mail.missed-messages")}
          options={{
            links: t("config.mail.missed-messages.links"),
            text: t("config.mail.missed-messages.text"),
            none: t("config.mail.missed-messages.none"),
          }}
        />
        <ConfigQuantity
          name="mail.missed-delay"
          units={["min", "h"]}
          label={t("config.mail.missed-delay")}
          hint={t("config.mail.missed-delay.hint")}
        />
        <ConfigText
          name="mail.ehlo-name"
          label={t("config.mail.ehlo-name")}
          hint={t("config.mail.ehlo-name.hint")}
        />
      </MoreFields>
      <Field
        className="border-t border-line pt-4"
        inputMode="email"
        autoComplete="email"
        label={t("config.mail.to")}
        hint={t("config.mail.to.hint")}
        value={to}
        onChange={(event) => setTo(event.target.value)}
      />
    </ConfigForm>
  );
}

function PublicUrlNotice() {
  const t = useT();
  return (
    useConfigForm().publicUrl === undefined && (
      <ErrorNotice>{t("config.mail.publicUrl")}</ErrorNotice>
    )
  );
}
