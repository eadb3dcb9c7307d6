import { useT } from "@kodama/ui/i18n";
import { ConfigSelect, ConfigSwitch, ConfigText } from "../config/ConfigFields";
import { ConfigForm } from "../config/ConfigForm";
import { ConfigQuantity } from "../config/ConfigQuantity";
import { EmergencyAdmins } from "./EmergencyAdmins";
import { useLockoutConfirmation } from "./useLockoutConfirmation";

/** The sign-in policy. */
export default function SignInPolicySection() {
  const t = useT();
  const { submit, dialogSlot } = useLockoutConfirmation();
  return (
    <ConfigForm label={t("section.policy")} onSubmit={submit}>
      <h2 className="text-base font-bold">{t("signInPolicy.sso")}</h2>
      <ConfigSwitch
        name="sign-in.sso-only"
        label={t("signInPolicy.ssoOnly")}
        hint={t("signInPolicy.ssoOnly.hint")}
      />
      <ConfigSwitch
        name="sign-in.exempt-guests"
        label={t("signInPolicy.guests")}
        hint={t("signInPolicy.guests.hint")}
      />
      <EmergencyAdmins />
      {dialogSlot}
      <ConfigSwitch
        name="sign-in.sso-registration"
        label={t("signInPolicy.registration")}
        hint={t("signInPolicy.registration.hint")}
      />
      <h2 className="pt-3 text-base font-bold">{t("signInPolicy.sessions")}</h2>
      <ConfigSelect
        name="sign-in.require-two-factor"
        label={t("signInPolicy.twoFactor")}
        hint={t("signInPolicy.twoFactor.hint")}
        options={{
          none: t("signInPolicy.twoFactor.none"),
          admins: t("signInPolicy.twoFactor.admins"),
          everyone: t("signInPolicy.twoFactor.everyone"),
        }}
      />
      <ConfigQuantity
        name="sign-in.max-session-age"
        units={["d", "h", "min"]}
        label={t("signInPolicy.age")}
        hint={t("signInPolicy.age.hint")}
      />
      <ConfigText
        name="sign-in.min-password-length"
        label={t("signInPolicy.length")}
        hint={t("signInPolicy.length.hint")}
      />
    </ConfigForm>
  );
}
