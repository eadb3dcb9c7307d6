import { useChat } from "@kodama/chat";
import type { ConfigValues, ScannerTestResult } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { ConfigText } from "../config/ConfigFields";
import { ConfigForm, useConfigForm, useConfigValue } from "../config/ConfigForm";
import { ConfigQuantity } from "../config/ConfigQuantity";
import { TeamSettings } from "../settings/TeamSettings";
import { UploadLimits } from "./UploadLimits";

/** The upload policy: size limits, allowed file types and virus scanning. */
export default function UploadsPage() {
  const t = useT();
  return (
    <TeamSettings>
      <ConfigForm label={t("section.uploads")}>
        <UploadLimits />
        <ConfigText
          name="uploads.allowed-types"
          label={t("uploads.types")}
          hint={t("uploads.types.hint")}
          placeholder="pdf, docx, xlsx, txt, image/*"
        />
        <ConfigText
          name="uploads.clamd"
          label={t("uploads.clamd")}
          hint={t("uploads.clamd.hint")}
          placeholder="/run/clamav/clamd.ctl"
        />
        <ConfigQuantity
          name="uploads.max-scan-size"
          units={["MiB", "KiB", "GiB"]}
          label={t("uploads.size")}
          hint={t("uploads.size.hint")}
        />
        <ConfigQuantity
          name="uploads.scan-timeout"
          units={["s", "min"]}
          label={t("uploads.timeout")}
        />
        <ScannerTest />
      </ConfigForm>
    </TeamSettings>
  );
}

/** Tests the unsaved values. The result is hidden once they change. */
function ScannerTest() {
  const t = useT();
  const { config } = useChat().client.api.admin;
  const { changes, busy, run } = useConfigForm();
  const address = useConfigValue("uploads.clamd").value;
  const [tested, setTested] = useState<ScannerTestResult & { changes: ConfigValues }>();
  const result = tested?.changes === changes ? tested : undefined;
  const test = async () => {
    setTested(undefined);
    setTested({ ...(await config.testVirusScanner(changes)), changes });
  };
  return (
    <div className="space-y-2">
      <div className="flex flex-wrap items-center gap-2">
        <Button busy={busy} disabled={address === ""} onClick={() => void run(test)}>
          {t("uploads.test")}
        </Button>
        <p role="status" className="text-sm">
          {result?.ok ? t("uploads.test.ok") : ""}
        </p>
      </div>
      {result?.ok && !result.reportsLimits && <ErrorNotice>{t("uploads.test.limits")}</ErrorNotice>}
      {result?.ok === false && (
        <ErrorNotice>
          <span className="font-semibold">{t("uploads.test.failed")}</span>
          <span lang="en" className="block wrap-anywhere">
            {result.detail}
          </span>
        </ErrorNotice>
      )}
    </div>
  );
}
