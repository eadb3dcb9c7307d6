import { useChat } from "@kodama/chat";
import { SettingGroup } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { CopyField } from "../../../ui/CopyField";
import { LdapForm } from "./LdapForm";
import { LdapSection } from "./LdapSection";
import { ScimForm } from "./ScimForm";

/** Directory sync: the LDAP state and settings, and what an identity provider needs for SCIM. */
export default function DirectoryPage() {
  const t = useT();
  const [saves, setSaves] = useState(0);
  const { baseUrl } = useChat().client.api;
  return (
    <>
      <SettingGroup title={t("ldap.title")}>
        <LdapSection key={saves} />
        <LdapForm onSaved={() => setSaves((count) => count + 1)} />
      </SettingGroup>
      <SettingGroup title={t("scim.title")}>
        <div className="space-y-4 py-3">
          <CopyField
            label={t("scim.url")}
            hint={t("scim.url.hint")}
            value={new URL(`${baseUrl}/scim/v2`, location.href).href}
          />
          <CopyField
            label={t("scim.key")}
            hint={t("scim.key.hint")}
            value="kodama apikey create scim --rights manage"
          />
        </div>
        <ScimForm />
      </SettingGroup>
    </>
  );
}
