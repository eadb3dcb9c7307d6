import type { EmailNotificationSettings } from "@kodama/client";
import { useEffect, useState } from "react";
import { useChat, useChatState } from "../../chat/context";
import { duration } from "../../i18n/duration";
import { useLanguage, useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { ErrorNotice } from "../../ui/Notice";
import { Setting, Switch } from "../../ui/Setting";

/** The switch for missed-message email. Absent if the server sends none. */
export function EmailSetting() {
  const t = useT();
  const { api } = useChat().client;
  const language = useLanguage((state) => state.language);
  const connects = useChatState((state) => state.connects);
  const [settings, setSettings] = useState<EmailNotificationSettings>();
  const { run, error } = useAction();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a reconnect repeats a failed request
  useEffect(() => {
    api.emailNotificationSettings().then(setSettings, () => undefined);
  }, [api, connects]);
  if (settings?.delayS === undefined) {
    return null;
  }
  if (!settings.available) {
    return <Setting label={t("notify.email")} hint={t("notify.email.noAddress")} />;
  }
  const change = (enabled: boolean) =>
    void run(async () => {
      await api.changeEmailNotificationSettings({ enabled, language });
      setSettings({ ...settings, enabled });
    });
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
