import {
  type EnrolledTwoFactor,
  EnrollmentApi,
  type Grant,
  KodamaApi,
  type Session,
  type TwoFactorSetup,
} from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { canUsePasskeys, createPasskey } from "./passkeys";
import { AuthenticatorSetup, RecoveryCodes } from "./security/TwoFactorSteps";

const focus = (heading: HTMLElement | null) => heading?.focus();

/** Sets up the second factor that the sign-in policy requires, and then signs in. */
export default function EnrollmentForm({
  session,
  ticket,
  onDone,
  onBack,
}: {
  readonly session: Session;
  readonly ticket: string;
  readonly onDone: () => void;
  readonly onBack: () => void;
}) {
  const t = useT();
  const [api] = useState(
    () => new EnrollmentApi(new KodamaApi({ baseUrl: session.api.baseUrl }), ticket),
  );
  const [setup, setSetup] = useState<TwoFactorSetup>();
  // Signing in replaces the page, so it waits until the user has saved the recovery codes.
  const [enrolled, setEnrolled] = useState<EnrolledTwoFactor>();
  const { run, busy, error } = useAction();
  const enter = (grant: Grant) => session.enter(async () => grant).then(onDone);
  const addPasskey = async () => {
    const response = await createPasskey(await api.preparePasskey());
    if (response !== undefined) {
      await enter(await api.addPasskey(response));
    }
  };
  return (
    <div key={enrolled ? "codes" : setup?.ticket} className="space-y-4">
      <h1 ref={focus} tabIndex={-1} className="text-lg font-bold outline-none">
        {t("enrollment.title")}
      </h1>
      {enrolled ? (
        <RecoveryCodes
          codes={enrolled.recoveryCodes}
          busy={busy}
          onSaved={() => void run(() => enter(enrolled.session))}
        />
      ) : setup ? (
        <AuthenticatorSetup
          setup={setup}
          onCode={(code) => api.enableTwoFactor(setup.ticket, code).then(setEnrolled)}
          onCancel={() => setSetup(undefined)}
        />
      ) : (
        <>
          <p className="phrases text-ink-soft">{t("enrollment.hint")}</p>
          <Button
            kind="primary"
            busy={busy}
            onClick={() => void run(() => api.prepareTwoFactor().then(setSetup))}
            className="w-full md:min-h-11"
          >
            {t("enrollment.app")}
          </Button>
          {canUsePasskeys() && (
            <Button busy={busy} onClick={() => void run(addPasskey)} className="w-full md:min-h-11">
              {t("passkey.add")}
            </Button>
          )}
          <Button kind="quiet" onClick={onBack} className="w-full">
            {t("twoFactor.back")}
          </Button>
        </>
      )}
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </div>
  );
}
