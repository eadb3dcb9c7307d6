import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { ConfigSwitch } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";

/** The switch that copies audit entries to the server log. It loads when it is first expanded. */
export function AuditStreamSetting() {
  const t = useT();
  const [wasOpened, setOpened] = useState(false);
  return (
    <details onToggle={() => setOpened(true)}>
      <summary className="cursor-pointer py-2 text-sm text-ink-soft">
        {t("auditStream.title")}
      </summary>
      {wasOpened && (
        <ConfigForm label={t("auditStream.title")}>
          <ConfigSwitch name="log.audit" label={t("auditStream.on")} hint={t("auditStream.hint")} />
        </ConfigForm>
      )}
    </details>
  );
}
