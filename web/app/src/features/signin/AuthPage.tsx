import { ProblemError, type Registration, type ServerInfo, type Session } from "@kodama/client";
import { Link, Loading, lazyComponent } from "@kodama/ui";
import { pathOf, type Route } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { Suspense, useState } from "react";
import { AccountForm } from "./AccountForm";
import { AuthLayout } from "./AuthLayout";
import { DemoSignIn } from "./DemoSignIn";
import { ForgotPasswordLink } from "./ForgotPasswordLink";
import { PasswordlessSignIn } from "./PasswordlessSignIn";
import { DEFAULT_OPTIONS } from "./policy";
import { SsoOnlySignIn } from "./SsoOnlySignIn";
import { useTwoFactor } from "./useTwoFactor";

const RequestInvitationForm = lazyComponent(() => import("./RequestInvitationForm"));

/** The sign-in and registration page. */
export default function AuthPage({
  session,
  serverInfo,
  register,
  destination,
  ended,
}: {
  readonly session: Session;
  /** The server's registration policy. Null if it is unavailable. */
  readonly serverInfo: ServerInfo | null;
  readonly register: boolean;
  /** The page to open after signing in. */
  readonly destination: Route;
  /** Whether a previous session ended without the user signing out. */
  readonly ended: boolean;
}) {
  const t = useT();
  const [refused, setRefused] = useState(false);
  const second = useTwoFactor(session);
  const [isException, setException] = useState(false);
  const { ssoOnly, ssoRegistration, minPasswordLength } = serverInfo?.signIn ?? DEFAULT_OPTIONS;
  const domains = serverInfo?.emailDomains ?? [];
  const closed = refused || (serverInfo !== null && serverInfo.registration !== "open");
  const enter = async (account: Registration) => {
    try {
      await second.enter(() => (register ? session.register(account) : session.login(account)));
    } catch (rejection) {
      if (rejection instanceof ProblemError && rejection.code === "registration_closed") {
        setRefused(true);
      }
      throw rejection;
    }
  };
  const endedSlot = ended && !register && (
    <p role="status" className="mb-4 rounded-lg bg-warn-soft px-3 py-2.5 text-sm text-warn-ink">
      {t("auth.ended")}
    </p>
  );
  if (ssoOnly && (register || !isException)) {
    return (
      <AuthLayout>
        {endedSlot}
        <SsoOnlySignIn
          title={t(register ? "auth.register.title" : "auth.signIn")}
          session={session}
          path={pathOf(destination)}
          onException={register ? undefined : () => setException(true)}
        />
      </AuthLayout>
    );
  }
  return (
    <AuthLayout
      belowSlot={
        <>
          {!register && <ForgotPasswordLink />}
          <p className="phrases mt-3 text-center text-sm text-ink-soft">
            {closed && !register ? (
              <span>{t(ssoRegistration ? "policy.register" : "auth.closed.short")}</span>
            ) : (
              <>
                <span>{`${t(register ? "auth.toSignIn" : "auth.toRegister")} `}</span>
                <Link
                  to={register ? destination : { page: "register" }}
                  className="font-semibold text-accent-text underline underline-offset-2"
                >
                  {t(register ? "auth.signIn" : "auth.register")}
                </Link>
              </>
            )}
          </p>
        </>
      }
    >
      {second.form !== null && <div>{second.form}</div>}
      <div hidden={second.form !== null}>
        {endedSlot}
        {serverInfo?.demo && !register && <DemoSignIn demo={serverInfo.demo} onEnter={enter} />}
        {closed && register ? (
          <div role="status">
            <h1 className="text-lg font-bold">
              {t(ssoRegistration ? "auth.register.title" : "auth.closed")}
            </h1>
            <p className="phrases mt-2 text-ink-soft">
              {t(ssoRegistration ? "policy.register" : "auth.closed.hint")}
            </p>
          </div>
        ) : register && domains.length > 0 ? (
          <Suspense fallback={<Loading />}>
            <RequestInvitationForm baseUrl={session.api.baseUrl} domains={domains} />
          </Suspense>
        ) : (
          <AccountForm
            key={String(register)}
            register={register}
            title={t(register ? "auth.register.title" : "auth.signIn.title")}
            minPasswordLength={minPasswordLength}
            onEnter={enter}
          />
        )}
        <PasswordlessSignIn session={session} path={pathOf(destination)} />
      </div>
    </AuthLayout>
  );
}
