import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { MAX_ROOM_NAME } from "@kodama/ui/text";
import { ConfigText } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";
import { isFixed } from "./settings";
import { FixedSetting } from "./TeamFields";
import { TeamSettings, useTeamSettings } from "./TeamSettings";

/** The settings that identify the server, and the team's days off. */
export function GeneralPage() {
  const t = useT();
  return (
    <TeamSettings>
      <ConfigForm label={t("section.general")}>
        <TeamName />
        <ConfigText
          multiline
          name="calendar.days-off"
          label={t("team.daysOff")}
          hint={t("team.daysOff.hint")}
          placeholder="2027-12-29..2028-01-03"
        />
      </ConfigForm>
    </TeamSettings>
  );
}

function TeamName() {
  const t = useT();
  const { values, isValid, change } = useTeamSettings();
  return isFixed(values, "name") ? (
    <FixedSetting label={t("team.name")} value={values.name} />
  ) : (
    <Field
      label={t("team.name")}
      hint={t("onboarding.name.hint")}
      error={isValid ? undefined : t("error.roomName.form", { max: MAX_ROOM_NAME })}
      value={values.name}
      onChange={(event) => change({ name: event.target.value })}
    />
  );
}
