import { useT } from "@kodama/ui/i18n";
import { ConfigSelect, ConfigSwitch } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";

/** The settings by which SCIM finds existing accounts. */
export function ScimForm() {
  const t = useT();
  return (
    <ConfigForm label={t("config.scim")}>
      <ConfigSelect
        name="scim.link-by"
        label={t("config.scim.link-by")}
        hint={t("config.scim.link-by.hint")}
        options={{
          none: t("config.ldap.match.none"),
          email: t("config.ldap.match.email"),
          username: t("config.ldap.match.username"),
        }}
      />
      <ConfigSwitch
        name="scim.restore-deleted"
        label={t("config.scim.restore")}
        hint={t("config.scim.restore.hint")}
      />
    </ConfigForm>
  );
}
