import { useChat } from "@kodama/chat";
import type { ServerConfig } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import { CopyField } from "../../../ui/CopyField";
import { ConfigSecret, ConfigSelect, ConfigText, MoreFields } from "./ConfigFields";
import { ConfigForm, useConfigForm } from "./ConfigForm";
import { RemoveButton, TestButton } from "./ConnectionActions";

/** The settings of an identity provider, which need not exist yet. */
export function ProviderForm({
  id,
  onSaved,
}: {
  readonly id: string;
  readonly onSaved: (config: ServerConfig) => void;
}) {
  const t = useT();
  const { config } = useChat().client.api.admin;
  return (
    <ConfigForm
      label={id}
      onSaved={onSaved}
      actionsSlot={
        <>
          <TestButton test={(values) => config.testSso(id, values)} />
          <RemoveButton
            address={`openid.${id}.issuer`}
            label={t("config.openid.remove")}
            hint={t("config.openid.remove.hint")}
          />
        </>
      }
    >
      <ProviderUrls id={id} />
      <ConfigText name={`openid.${id}.name`} label={t("config.openid.name")} />
      <ConfigText
        name={`openid.${id}.issuer`}
        label={t("config.openid.issuer")}
        hint={t("config.openid.issuer.hint")}
        placeholder="https://login.example.com/realms/staff"
      />
      <ConfigText name={`openid.${id}.client-id`} label={t("config.openid.client-id")} />
      <ConfigSecret
        name={`openid.${id}.client-secret`}
        label={t("config.openid.client-secret")}
        hint={t("config.openid.client-secret.hint")}
      />
      <ConfigText
        name={`openid.${id}.domains`}
        label={t("config.openid.domains")}
        hint={t("config.openid.domains.hint")}
        placeholder="example.com"
      />
      <ConfigSelect
        name={`openid.${id}.link-by`}
        label={t("config.openid.link-by")}
        hint={t("config.openid.link-by.hint")}
        fallback="none"
        options={{ none: t("config.openid.link-by.none"), email: t("config.openid.link-by.email") }}
      />
      <MoreFields title={t("config.advanced")}>
        <ConfigText
          name={`openid.${id}.scopes`}
          label={t("config.openid.scopes")}
          fallback="openid,profile,email"
        />
        <ConfigText
          name={`openid.${id}.groups-claim`}
          label={t("config.openid.groups-claim")}
          fallback="groups"
        />
        <ConfigText
          name={`openid.${id}.groups`}
          label={t("config.openid.groups")}
          hint={t("config.openid.groups.hint")}
          fallback="*"
        />
        <ConfigText name={`openid.${id}.admin-group`} label={t("config.openid.admin-group")} />
        <ConfigText
          name={`openid.${id}.rooms`}
          label={t("config.openid.rooms")}
          hint={t("config.openid.rooms.hint")}
        />
        <ConfigText
          name={`openid.${id}.scim-claim`}
          label={t("config.openid.scim-claim")}
          fallback="email"
        />
      </MoreFields>
    </ConfigForm>
  );
}

function ProviderUrls({ id }: { readonly id: string }) {
  const t = useT();
  const { baseUrl } = useChat().client.api;
  const base = useConfigForm().publicUrl ?? new URL(`${baseUrl}/`, location.href).href.slice(0, -1);
  return (
    <>
      <CopyField
        label={t("config.openid.redirect")}
        hint={t("config.openid.redirect.hint")}
        value={`${base}/sign-in/${id}`}
      />
      <CopyField
        label={t("config.openid.logout")}
        hint={t("config.openid.logout.hint")}
        value={`${base}/openid/${id}/backchannel-logout`}
      />
    </>
  );
}
