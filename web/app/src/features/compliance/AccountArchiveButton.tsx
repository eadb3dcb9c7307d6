import { useChat } from "@kodama/chat";
import { Button, ErrorNotice, Setting } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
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
