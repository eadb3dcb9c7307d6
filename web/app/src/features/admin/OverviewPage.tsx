import { useT } from "@kodama/ui/i18n";
import { LoadStatus } from "@kodama/ui/requests";
import { useState } from "react";
import { Checklist, ChecklistHeader } from "./checklist/Checklist";
import { STEPS } from "./checklist/progress";
import { useChecklist } from "./checklist/useChecklist";
import { OpenReports } from "./reports/OpenReports";
import UsagePage from "./usage/UsagePage";

/** The setup checklist and the usage statistics. A checklist without open steps comes last. */
export function OverviewPage() {
  const t = useT();
  const { loaded, progress, open } = useChecklist();
  // Decided once, so that skipping the last step moves nothing.
  const [isFirst, setFirst] = useState<boolean>();
  if (progress === undefined && loaded.failure == null) {
    return <LoadStatus of={loaded} />;
  }
  if (isFirst === undefined) {
    setFirst(open.length > 0);
  }
  const checklistSlot = progress ? (
    STEPS.some((step) => !progress.done[step]) && (
      <section aria-label={t("onboarding.title")} className="max-w-[42rem]">
        <ChecklistHeader open={open} />
        <Checklist progress={progress} open={open} />
      </section>
    )
  ) : (
    <LoadStatus of={loaded} />
  );
  return (
    <div className="space-y-7 pt-1">
      <OpenReports className="max-w-[42rem]" />
      {isFirst && checklistSlot}
      <section aria-label={t("section.usage")}>
        <h2 className="mb-1 text-base font-bold">{t("section.usage")}</h2>
        <UsagePage />
      </section>
      {!isFirst && checklistSlot}
    </div>
  );
}
