import { useChat } from "@kodama/chat";
import { Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { ConfigForm } from "../config/ConfigForm";
import { isFixed } from "./settings";
import { FixedSetting, TeamChoice } from "./TeamFields";
import { TeamSettings, useTeamSettings } from "./TeamSettings";

/** The settings for new accounts. */
export function RegistrationPage() {
  const t = useT();
  return (
    <TeamSettings>
      <ConfigForm label={t("section.registration")}>
        <TeamChoice
          name="registration"
          label={t("team.registration")}
          options={{
            open: t("team.registration.open"),
            invite: t("team.registration.invite"),
            closed: t("team.registration.closed"),
          }}
        />
        <EmailDomains />
      </ConfigForm>
    </TeamSettings>
  );
}

/** The email domains that may register while registration is open. Addresses are verified by email. */
function EmailDomains() {
  const t = useT();
  const { api } = useChat().client;
  const { values, saved, change } = useTeamSettings();
  const { value: server } = useLoad((signal) => api.server({ signal }), [api]);
  const lacksMail = server !== undefined && server.email !== true;
  return isFixed(saved, "emailDomains") ? (
    <FixedSetting label={t("team.domains")} value={saved.emailDomains.join(", ")} />
  ) : (
    <Field
      label={t("team.domains")}
      hint={t(lacksMail ? "team.domains.noMail" : "team.domains.hint")}
      value={values.domains ?? ""}
      placeholder="example.com"
      autoCapitalize="none"
      autoComplete="off"
      spellCheck={false}
      disabled={values.registration !== "open" || (lacksMail && saved.emailDomains.length === 0)}
      onChange={(event) => change({ domains: event.target.value })}
    />
  );
}
