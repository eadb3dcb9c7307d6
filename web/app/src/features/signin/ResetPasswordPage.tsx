import { ProblemError, type Session } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isPassword } from "@kodama/ui/text";
import { type FormEvent, useEffect, useRef, useState } from "react";
import { navigate } from "../../browser/router";
import { AuthLayout } from "./AuthLayout";
import { InvalidLink } from "./InvalidLink";
import { PasswordField } from "./PasswordField";
import { DEFAULT_OPTIONS, describeSignInError, useSignInOptions } from "./policy";
import { SsoOnlySignIn } from "./SsoOnlySignIn";
import { useTwoFactor } from "./useTwoFactor";

function isSecondStep(error: unknown): error is ProblemError {
  return error instanceof ProblemError && error.code === "second_step_required";
}

/** The landing page of a password reset link. */
export default function ResetPasswordPage({
  session,
  code,
}: {
  readonly session: Session;
  readonly code: string;
}) {
  const t = useT();
  const [password, setPassword] = useState("");
  const [tried, setTried] = useState(false);
  const [over, setOver] = useState(false);
  const [isChanged, setChanged] = useState(false);
  const saving = useAction(describeSignInError);
  const second = useTwoFactor(session, { isReset: true });
  const first = useRef<HTMLInputElement>(null);

  const { ssoOnly, minPasswordLength } = useSignInOptions(session.api.baseUrl) ?? DEFAULT_OPTIONS;
  const [isException, setException] = useState(false);
  const showsForm = !ssoOnly || isException;
  useEffect(() => {
    if (showsForm) {
      first.current?.focus();
    }
  }, [showsForm]);
  const problem = isPassword(password, minPasswordLength)
    ? undefined
    : t("auth.password.range", { min: minPasswordLength });
  const reset = () =>
    session.resetPassword({ code, password }).catch((rejection: unknown) => {
      // Only a user who has no second factor yet is asked for one after the change.
      setChanged(isSecondStep(rejection) && rejection.policy === "enrollment");
      throw rejection;
    });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (problem === undefined) {
      void saving.run(async () => {
        try {
          await second.enter(reset);
        } catch (rejection) {
          if (!isSecondStep(rejection)) {
            setOver(rejection instanceof ProblemError && rejection.code === "reset_invalid");
            throw rejection;
          }
          if (rejection.policy !== "enrollment") {
            return; // The user went back from the second factor, and the link is still valid.
          }
        }
        navigate({ page: "home" }, "replace");
      });
    }
  };
  if (!showsForm) {
    return (
      <AuthLayout>
        <SsoOnlySignIn
          title={t("auth.signIn")}
          session={session}
          path="/"
          onException={() => setException(true)}
        />
      </AuthLayout>
    );
  }
  if (over) {
    return <InvalidLink title={t("reset.over")} hint={t("reset.over.hint")} />;
  }
  return (
    <AuthLayout>
      {isChanged && (
        <p role="status" className="mb-4 text-ink-soft">
          {t("reset.changed")}
        </p>
      )}
      {second.form !== null && <div>{second.form}</div>}
      <form onSubmit={submit} noValidate hidden={second.form !== null} className="space-y-4">
        <h1 className="text-lg font-bold">{t("reset.title")}</h1>
        <PasswordField
          ref={first}
          label={t("security.password.new")}
          value={password}
          onChange={(event) => setPassword(event.target.value)}
          autoComplete="new-password"
          hint={t("auth.password.hint", { min: minPasswordLength })}
          error={tried ? problem : undefined}
        />
        {saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
        <Button kind="primary" type="submit" busy={saving.busy} className="w-full md:min-h-11">
          {saving.busy ? t("auth.working") : t("reset.save")}
        </Button>
        <p className="phrases text-fine text-ink-faint">{t("reset.hint")}</p>
      </form>
    </AuthLayout>
  );
}
