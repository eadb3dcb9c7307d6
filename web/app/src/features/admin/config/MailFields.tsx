import { useT } from "@kodama/ui/i18n";
import { ConfigSecret, ConfigSelect, ConfigText, MoreFields } from "./ConfigFields";

/** The prefix of the SMTP or the IMAP settings. */
type Prefix = "mail" | "mailbox";

export function EncryptionField({ prefix }: { readonly prefix: Prefix }) {
  const t = useT();
  return (
    <ConfigSelect
      name={`${prefix}.security`}
      label={t("config.mail.security")}
      options={{ starttls: "STARTTLS", tls: "TLS", none: t("config.mail.security.none") }}
    />
  );
}

export function OAuthFields({ prefix }: { readonly prefix: Prefix }) {
  const t = useT();
  return (
    <MoreFields title={t("config.mail.oauth")}>
      <ConfigText
        name={`${prefix}.oauth.token-url`}
        label={t("config.mail.oauth.token-url")}
        hint={t("config.mail.oauth.token-url.hint")}
        placeholder="https://login.microsoftonline.com/TENANT-ID/oauth2/v2.0/token"
      />
      <ConfigText name={`${prefix}.oauth.client-id`} label={t("config.mail.oauth.client-id")} />
      <ConfigSecret
        name={`${prefix}.oauth.client-secret`}
        label={t("config.mail.oauth.client-secret")}
      />
      <ConfigText name={`${prefix}.oauth.scope`} label={t("config.mail.oauth.scope")} />
    </MoreFields>
  );
}
