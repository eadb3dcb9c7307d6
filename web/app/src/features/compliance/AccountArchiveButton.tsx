import { downloadFile } from "../../browser/download";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { Setting } from "../../ui/Setting";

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
