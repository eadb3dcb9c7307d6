import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { duration } from "../../../i18n/duration";
import { CustomEmojiSetting } from "../../emoji/CustomEmojiSetting";
import { ConfigForm } from "../config/ConfigForm";
import { BlockedWords } from "./BlockedWords";
import { TeamNumber, TeamSwitch } from "./TeamFields";
import { TeamSettings } from "./TeamSettings";

const EDIT_WINDOWS_S = [0, 900, 3600, 86_400, 604_800];

/** The settings for writing and reading messages. */
export function MessagesPage() {
  const t = useT();
  const language = useCurrentLanguage();
  return (
    <TeamSettings>
      <ConfigForm label={t("section.messages")}>
        <div className="-mt-3 divide-y divide-line">
          <TeamNumber
            name="editWindowS"
            label={t("team.edit")}
            presets={EDIT_WINDOWS_S}
            format={(seconds) =>
              seconds === 0 ? t("team.edit.always") : duration(seconds, language)
            }
          />
          <TeamSwitch
            name="linkPreviews"
            label={t("team.linkPreviews")}
            hint={t("team.linkPreviews.hint")}
          />
          <TeamSwitch
            name="offlineStorage"
            label={t("team.offlineStorage")}
            hint={t("team.offlineStorage.hint")}
          />
          <BlockedWords />
          <CustomEmojiSetting />
        </div>
      </ConfigForm>
    </TeamSettings>
  );
}
