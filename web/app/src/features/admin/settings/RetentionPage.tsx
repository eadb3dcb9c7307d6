import { useChat } from "@kodama/chat";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useState } from "react";
import {
  formatRetention,
  isShorter,
  RetentionDialog,
  RetentionField,
} from "../../compliance/RetentionField";
import { useBackupDays } from "../../compliance/useBackupDays";
import { ConfigForm, type FormState } from "../config/ConfigForm";
import { isFixed } from "./settings";
import { FixedSetting } from "./TeamFields";
import { TeamSettings, useTeamSettings } from "./TeamSettings";

/** The retention periods. Each shorter one needs a confirmation, because it deletes data. */
export function RetentionPage() {
  return (
    <TeamSettings>
      <RetentionForm />
    </TeamSettings>
  );
}

function RetentionForm() {
  const t = useT();
  const language = useCurrentLanguage();
  const backupDays = useBackupDays(useChat().client.api.admin);
  const { values, saved, change } = useTeamSettings();
  /** The index of the shortened period that awaits confirmation. */
  const [asking, setAsking] = useState<{ readonly index: number; readonly form: FormState }>();
  const { retentionDays, auditRetentionDays = 0 } = values;
  const shortened = (
    [
      { of: "messages", days: retentionDays, before: saved.retentionDays },
      { of: "audit", days: auditRetentionDays, before: saved.auditRetentionDays ?? 0 },
    ] as const
  ).filter(({ days, before }) => isShorter(days, before));
  const submit = async (form: FormState, confirmed = 0) => {
    setAsking(confirmed < shortened.length ? { index: confirmed, form } : undefined);
    if (confirmed >= shortened.length) {
      await form.save(form.changes);
    }
  };
  return (
    <ConfigForm label={t("section.retention")} onSubmit={submit}>
      <div className="-mt-3 divide-y divide-line">
        {isFixed(saved, "retentionDays") ? (
          <FixedSetting
            label={t("retention.label")}
            value={
              retentionDays ? formatRetention(retentionDays, language) : t("retention.forever")
            }
          />
        ) : (
          <RetentionField
            label={t("retention.label")}
            days={retentionDays}
            backupDays={backupDays}
            onChange={(days = 0) => change({ retentionDays: days })}
          />
        )}
        <RetentionField
          label={t("audit.retention")}
          hint={t("audit.retention.hint")}
          days={auditRetentionDays}
          onChange={(days = 0) => change({ auditRetentionDays: days })}
        />
      </div>
      {shortened.map(
        ({ of, days }, index) =>
          index === asking?.index && (
            <RetentionDialog
              key={of}
              of={of}
              days={days}
              onConfirm={() => submit(asking.form, index + 1)}
              onClose={() => setAsking((now) => (now?.index === index ? undefined : now))}
            />
          ),
      )}
    </ConfigForm>
  );
}
