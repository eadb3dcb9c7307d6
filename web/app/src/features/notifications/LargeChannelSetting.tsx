import type { LargeChannelLevel } from "@kodama/client";
import { ErrorNotice, Setting, Switch } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LARGE_CHANNEL_MEMBERS } from "./largeChannels";
import { useSettingsChange } from "./useSettingsChange";

/** Whether the level "All messages" also applies to large channels. */
export function LargeChannelSetting({ level }: { readonly level: LargeChannelLevel }) {
  const t = useT();
  const { save, error } = useSettingsChange();
  const change = (isOn: boolean) => {
    const largeChannelLevel = isOn ? "all" : "mentions";
    void save(
      largeChannelLevel,
      () => ({ largeChannelLevel }) as const,
      (api) => api.setLargeChannelLevel(largeChannelLevel),
    );
  };
  return (
    <>
      <Setting
        label={t("notify.large")}
        hint={t("notify.large.hint", { members: LARGE_CHANNEL_MEMBERS })}
      >
        <Switch label={t("notify.large")} isOn={level === "all"} onChange={change} />
      </Setting>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </>
  );
}
