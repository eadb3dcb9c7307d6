import { type ConfirmedIdentity, KodamaApi, type Registration, type Session } from "@kodama/client";
import { Spinner } from "@kodama/ui";
import { parseRoute } from "@kodama/ui/browser";
import { type Translate, useT } from "@kodama/ui/i18n";
import { useEffect, useRef, useState } from "react";
import { navigate } from "../../browser/router";
import { describeCodes } from "../../requests/describeCodes";
import { AccountForm } from "./AccountForm";
import { AuthLayout } from "./AuthLayout";
import { rememberSession } from "./earlierSession";
import { InvalidLink } from "./InvalidLink";
import { NewAccountForm } from "./NewAccountForm";
import { useSignInOptions } from "./policy";
import { Reauthenticate } from "./Reauthenticate";
import { forgetSetupCode, isSetupCodeRejection, takeSetupCode } from "./setupCode";
import { readCallback, type SsoIntent } from "./singleSignOn";
import { useTwoFactor } from "./useTwoFactor";

type CallbackResult =
  | { readonly status: "looking" }
  | { readonly status: "notice"; readonly title: string; readonly hint: string }
  | {
      /** The identity has no account yet, or the user must confirm linking it to their account. */
      readonly status: "new" | "link";
      readonly identity: ConfirmedIdentity;
      readonly intent: SsoIntent;
    };

/** The single sign-on callback page. It signs the user in, or asks a new user for a name. */
export default function SsoCallbackPage({
  session,
  code: provider,
}: {
  readonly session: Session;
  readonly code: string;
}) {
  const t = useT();
  const [found, setFound] = useState<CallbackResult>({ status: "looking" });
  const started = useRef(false);
  useEffect(() => {
    if (started.current) {
      return;
    }
    started.current = true; // The authorization code can be used only once.
    const back = readCallback(location.search);
    history.replaceState(history.state, "", location.pathname);
    if (back === undefined) {
      setFound({ status: "notice", title: t("sso.failed"), hint: t("sso.failed.hint") });
      return;
    }
    const { purpose } = back.errand;
    const isChange = typeof purpose === "object";
    const describe = describeCodes({
      wrong_password: t("sso.unconfirmed"),
      passkey_refused: t("sso.unconfirmed"),
      ...(isChange && "email" in purpose && { invalid: t("account.email.invalid") }),
    });
    handleCallback(session, provider, back, t).then(setFound, (cause: unknown) =>
      setFound({
        status: "notice",
        title: t(isChange ? "sso.unchanged" : "sso.failed"),
        hint: describe(cause, t),
      }),
    );
  }, [session, provider, t]);
  switch (found.status) {
    case "looking":
      return (
        <AuthLayout>
          <div className="flex justify-center p-6">
            <Spinner label={t("app.loading")} />
          </div>
        </AuthLayout>
      );
    case "notice":
      return <InvalidLink title={found.title} hint={found.hint} />;
    case "link":
      return (
        <Reauthenticate
          api={session.api}
          identity={found.identity.identity}
          onClose={() => leave(found.intent)}
        />
      );
    case "new":
      return <NewAccountStep session={session} identity={found.identity} intent={found.intent} />;
  }
}

/** Carries out the intent, and returns what the page shows next. */
async function handleCallback(
  session: Session,
  provider: string,
  { answer, errand: intent }: NonNullable<ReturnType<typeof readCallback>>,
  t: Translate,
): Promise<CallbackResult> {
  const open = new KodamaApi({ baseUrl: session.api.baseUrl });
  const identity = await open.access.returnFrom(provider, answer);
  rememberSession();
  const { purpose } = intent;
  if (purpose === "link") {
    return { status: "link", identity, intent };
  }
  if (purpose === "enter") {
    if (!identity.known) {
      return { status: "new", identity, intent };
    }
    await session.enter((api) => api.access.signIn(identity.identity));
    if (intent.invite !== undefined) {
      await session.api.acceptInvite(intent.invite).catch(() => undefined); // The invitation may have expired.
    }
  } else if ("identity" in purpose) {
    await session.api.access.link(purpose.identity, { ticket: identity.identity });
  } else {
    const { pendingEmail: email } = await session.api.access.changeEmail(purpose, {
      ticket: identity.identity,
    });
    if (email !== undefined) {
      return {
        status: "notice",
        title: t("account.verify.title"),
        hint: t("account.email.pending", { email }),
      };
    }
  }
  leave(intent);
  return { status: "looking" };
}

function leave(intent: SsoIntent): void {
  navigate(intent.invite === undefined ? parseRoute(intent.path) : { page: "home" }, "replace");
}

/**
 * Handles an identity without a linked account: the user registers or links an existing account.
 */
function NewAccountStep({
  session,
  identity,
  intent,
}: {
  readonly session: Session;
  readonly identity: ConfirmedIdentity;
  readonly intent: SsoIntent;
}) {
  const t = useT();
  const [hasAccount, setHasAccount] = useState(identity.accountExists === true);
  const options = useSignInOptions(session.api.baseUrl);
  const second = useTwoFactor(session);
  const connect = async (account: Registration) => {
    await second.enter(() => session.login(account));
    await session.api.access.link(identity.identity, account.password);
    if (intent.invite !== undefined) {
      await session.api.acceptInvite(intent.invite).catch(() => undefined);
    }
    leave(intent);
  };
  if (identity.accountExists && options?.ssoOnly !== false) {
    return options && <InvalidLink title={t("sso.exists")} hint={t("sso.exists.hint")} />;
  }
  return (
    <AuthLayout
      belowSlot={
        identity.accountExists ? undefined : options?.ssoOnly ? (
          <p className="phrases mt-5 text-center text-sm text-ink-soft">{t("policy.link")}</p>
        ) : (
          <p className="mt-5 flex flex-wrap items-center justify-center gap-x-1 text-sm text-ink-soft">
            <span>{t(hasAccount ? "auth.toRegister" : "auth.toSignIn")}</span>
            <button
              type="button"
              onClick={() => setHasAccount(!hasAccount)}
              className="min-h-7 font-semibold text-accent-text underline underline-offset-2"
            >
              {t(hasAccount ? "auth.register" : "sso.connect")}
            </button>
          </p>
        )
      }
    >
      {hasAccount ? (
        <>
          {second.form !== null && <div>{second.form}</div>}
          <div hidden={second.form !== null}>
            <p className="phrases mb-4 text-ink-soft">
              {t(identity.accountExists ? "error.account_exists" : "sso.connect.hint")}
            </p>
            <AccountForm register={false} title={t("sso.connect")} onEnter={connect} />
          </div>
        </>
      ) : (
        <NewAccountForm
          identity={identity}
          onEnter={async (names) => {
            const setupCode = takeSetupCode();
            try {
              await session.enter((api) =>
                api.access.register({
                  ...names,
                  identity: identity.identity,
                  invite: intent.invite,
                  ...(setupCode !== undefined && { setupCode }),
                }),
              );
            } catch (rejection) {
              if (isSetupCodeRejection(rejection)) {
                forgetSetupCode();
              }
              throw rejection;
            }
            forgetSetupCode();
            leave(intent);
          }}
        />
      )}
    </AuthLayout>
  );
}
