import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { useAction } from "@kodama/react/internal/requests/useAction";
import { Button } from "@kodama/react/internal/ui/Button";
import { ErrorNotice } from "@kodama/react/internal/ui/Notice";
import { Setting } from "@kodama/react/internal/ui/Setting";
import { downloadFile } from "../../browser/download";

/** Exports all of the user's personal data as a file. */
export function AccountArchiveButton() {
  const t = useT();
  const { api } = useChat().client;
  const saving = useAction();
  return (
    <>
      <Setting label={t("data.save")} hint={t("data.save.hint")}>
        <Button
          busy={saving.busy}
          onClick={() =>
            void saving.run(async () => downloadFile("kodama.zip", await api.archive()))
          }
        >
          {t("data.save.do")}
        </Button>
      </Setting>
      {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
    </>
  );
}
