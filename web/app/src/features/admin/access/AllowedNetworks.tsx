import { useT } from "@kodama/ui/i18n";
import { ConfigText } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";

const INTEGRATIONS = ["api-keys", "scim", "webhooks", "bots", "mcp"] as const;

/** The form for the IP allowlist and its exceptions. */
export function AllowedNetworks() {
  const t = useT();
  return (
    <ConfigForm label={t("network.title")}>
      <ConfigText
        name="network.allowed"
        label={t("network.allowed")}
        hint={t("network.allowed.hint")}
        placeholder="192.0.2.0/24, 2001:db8::/32"
      />
      <fieldset className="space-y-3">
        <legend className="mb-0 font-semibold">{t("network.exceptions")}</legend>
        <p className="phrases text-fine text-ink-faint">{t("network.exceptions.hint")}</p>
        {INTEGRATIONS.map((type) => (
          <ConfigText key={type} name={`network.${type}`} label={t(`network.${type}`)} />
        ))}
      </fieldset>
    </ConfigForm>
  );
}
