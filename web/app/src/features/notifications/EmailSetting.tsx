import { useChat } from "@kodama/chat";
import { ErrorNotice, Setting, Switch } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { duration } from "../../i18n/duration";

/** The switch for missed-message email. Absent if the server sends none. */
export function EmailSetting() {
  const t = useT();
  const { api } = useChat().client;
  const language = useLanguage((state) => state.language);
  const loaded = useLoad((signal) => api.emailNotificationSettings({ signal }), [api]);
  const settings = loaded.value;
  const { run, error } = useAction();
  if (settings?.delayS === undefined) {
    return <LoadStatus of={loaded} quiet />;
  }
  if (!settings.available) {
    return <Setting label={t("notify.email")} hint={t("notify.email.noAddress")} />;
  }
  const change = (enabled: boolean) =>
    void run(async () => {
      await api.changeEmailNotificationSettings({ enabled, language });
      loaded.set({ ...settings, enabled });
    }, String(enabled));
  return (
    <>
      <Setting
        label={t("notify.email")}
        hint={t("notify.email.hint", { delay: duration(settings.delayS, language) })}
      >
        <Switch label={t("notify.email")} isOn={settings.enabled} onChange={change} />
      </Setting>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </>
  );
}
