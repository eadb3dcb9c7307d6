import { useChat } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import {
  ConfigSecret,
  ConfigSelect,
  ConfigSwitch,
  ConfigText,
  MoreFields,
} from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";
import { ConfigQuantity } from "../config/ConfigQuantity";
import { RemoveButton, TestButton } from "../config/ConnectionActions";

/** The LDAP settings. */
export function LdapForm({ onSaved }: { readonly onSaved: () => void }) {
  const t = useT();
  const { config } = useChat().client.api.admin;
  return (
    <ConfigForm
      label={t("ldap.title")}
      onSaved={onSaved}
      actionsSlot={
        <>
          <TestButton test={(values) => config.testLdap(values)} />
          <RemoveButton
            address="ldap.url"
            label={t("config.ldap.remove")}
            hint={t("config.ldap.remove.hint")}
          />
        </>
      }
    >
      <ConfigSelect
        name="ldap.type"
        label={t("config.ldap.type")}
        options={{ openldap: t("config.ldap.type.openldap"), ad: "Active Directory" }}
      />
      <ConfigText
        name="ldap.url"
        label={t("config.ldap.url")}
        hint={t("config.ldap.url.hint")}
        placeholder="ldaps://dc1.example.com"
      />
      <ConfigText
        name="ldap.bind-dn"
        label={t("config.ldap.bind-dn")}
        hint={t("config.ldap.bind-dn.hint")}
        placeholder="cn=kodama,dc=example,dc=com"
      />
      <ConfigSecret name="ldap.bind-password" label={t("config.ldap.bind-password")} />
      <ConfigText
        name="ldap.base-dn"
        label={t("config.ldap.base-dn")}
        placeholder="dc=example,dc=com"
      />
      <ConfigQuantity
        name="ldap.sync.interval"
        units={["min", "h", "d"]}
        label={t("config.ldap.sync.interval")}
        hint={t("config.ldap.sync.interval.hint")}
      />
      <MoreFields title={t("config.ldap.tls")}>
        <ConfigSwitch
          name="ldap.start-tls"
          label={t("config.ldap.start-tls")}
          hint={t("config.ldap.start-tls.hint")}
        />
        <ConfigText
          name="ldap.ca-certificate"
          label={t("config.ldap.ca-certificate")}
          hint={t("config.ldap.ca-certificate.hint")}
          multiline
        />
        <ConfigText name="ldap.ca-file" label={t("config.ldap.ca-file")} />
        <ConfigText
          name="ldap.client-certificate"
          label={t("config.ldap.client-certificate")}
          multiline
        />
        <ConfigSecret name="ldap.client-key" label={t("config.ldap.client-key")} />
      </MoreFields>
      <MoreFields title={t("config.ldap.selection")}>
        <p className="phrases text-fine text-ink-soft">{t("config.ldap.selection.hint")}</p>
        <ConfigText name="ldap.users.base-dn" label={t("config.ldap.users.base-dn")} />
        <ConfigText name="ldap.users.filter" label={t("config.ldap.users.filter")} />
        <ConfigText
          name="ldap.users.login-attribute"
          label={t("config.ldap.users.login-attribute")}
        />
        <ConfigText
          name="ldap.users.name-attribute"
          label={t("config.ldap.users.name-attribute")}
        />
        <ConfigText
          name="ldap.users.email-attribute"
          label={t("config.ldap.users.email-attribute")}
        />
        <ConfigText
          name="ldap.users.job-title-attribute"
          label={t("config.ldap.users.job-title-attribute")}
        />
        <ConfigText
          name="ldap.users.department-attribute"
          label={t("config.ldap.users.department-attribute")}
        />
        <ConfigText
          name="ldap.users.phone-attribute"
          label={t("config.ldap.users.phone-attribute")}
        />
        <ConfigSelect
          name="ldap.users.link-by"
          label={t("config.ldap.users.link-by")}
          hint={t("config.ldap.users.link-by.hint")}
          options={{
            none: t("config.ldap.match.none"),
            email: t("config.ldap.match.email"),
            username: t("config.ldap.match.username"),
          }}
        />
        <ConfigSelect
          name="ldap.users.relink-by"
          label={t("config.ldap.relink-by")}
          hint={t("config.ldap.relink-by.hint")}
          options={{
            none: t("config.ldap.match.none"),
            email: t("config.ldap.match.email"),
            username: t("config.ldap.match.username"),
          }}
        />
        <ConfigSwitch name="ldap.groups.enabled" label={t("config.ldap.groups.enabled")} />
        <ConfigText name="ldap.groups.base-dn" label={t("config.ldap.groups.base-dn")} />
        <ConfigText name="ldap.groups.filter" label={t("config.ldap.groups.filter")} />
      </MoreFields>
      <MoreFields title={t("config.advanced")}>
        <ConfigText
          name="ldap.id-attribute"
          label={t("config.ldap.id-attribute")}
          hint={t("config.ldap.id-attribute.hint")}
        />
        <ConfigQuantity name="ldap.timeout" units={["s", "min"]} label={t("config.ldap.timeout")} />
        <ConfigText name="ldap.sync.page-size" label={t("config.ldap.sync.page-size")} />
        <ConfigText
          name="ldap.sync.max-removal-percent"
          label={t("config.ldap.sync.max-removal-percent")}
          hint={t("config.ldap.sync.max-removal-percent.hint")}
        />
      </MoreFields>
    </ConfigForm>
  );
}
