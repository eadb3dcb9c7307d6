import { type ConfirmedIdentity, KodamaApi, type Registration, type Session } from "@kodama/client";
import { useEffect, useRef, useState } from "react";
import { navigate, parseRoute } from "../../browser/router";
import { useT } from "../../i18n/i18n";
import { describeError } from "../../requests/errors";
import { Spinner } from "../../ui/Spinner";
import { AccountForm } from "./AccountForm";
import { AuthLayout } from "./AuthLayout";
import { InvalidLink } from "./InvalidLink";
import { NewAccountForm } from "./NewAccountForm";
import { proofWithoutPassword } from "./passkeys";
import { useSignInOptions } from "./policy";
import { Reauthenticate } from "./Reauthenticate";
import { readCallback, type SsoIntent } from "./singleSignOn";
import { useTwoFactor } from "./useTwoFactor";

type CallbackResult =
  | { readonly status: "looking" }
  | { readonly status: "failed"; readonly why: string | undefined }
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
      setFound({ status: "failed", why: undefined });
      return;
    }
    completeSignIn(session, provider, back).then(
      (identity) => {
        if (identity !== undefined) {
          const { errand: intent } = back;
          setFound({ status: intent.purpose === "link" ? "link" : "new", identity, intent });
        }
      },
      (cause: unknown) => setFound({ status: "failed", why: describeError(cause, t) }),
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
    case "failed":
      return <InvalidLink title={t("sso.failed")} hint={found.why ?? t("sso.failed.hint")} />;
    case "link":
      return (
        <Reauthenticate
          onConfirm={async (password) => {
            const { access } = session.api;
            const proof = password ?? (await proofWithoutPassword(access));
            if (proof !== undefined) {
              await access.link(found.identity.identity, proof);
              leave(found.intent);
            }
          }}
          hasPassword={async () => (await session.api.access.twoFactor()).password}
          onCancel={() => leave(found.intent)}
        />
      );
    case "new":
      return <NewAccountStep session={session} identity={found.identity} intent={found.intent} />;
  }
}

/**
 * Completes the sign-in. Returns the identity instead if it has no account yet or is to be linked.
 */
async function completeSignIn(
  session: Session,
  provider: string,
  { answer, errand: intent }: NonNullable<ReturnType<typeof readCallback>>,
): Promise<ConfirmedIdentity | undefined> {
  const open = new KodamaApi({ baseUrl: session.api.baseUrl });
  const confirmed = await open.access.returnFrom(provider, answer);
  if (intent.purpose === "link") {
    return confirmed;
  }
  if (confirmed.known) {
    await session.enter((api) => api.access.signIn(confirmed.identity));
    if (intent.invite !== undefined) {
      await session.api.acceptInvite(intent.invite).catch(() => undefined); // The invitation may have expired.
    }
  } else {
    return confirmed;
  }
  leave(intent);
  return undefined;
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
  const [hasAccount, setHasAccount] = useState(false);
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
  return (
    <AuthLayout
      belowSlot={
        options?.ssoOnly ? (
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
            <p className="phrases mb-4 text-ink-soft">{t("sso.connect.hint")}</p>
            <AccountForm register={false} title={t("sso.connect")} onEnter={connect} />
          </div>
        </>
      ) : (
        <NewAccountForm
          identity={identity}
          onEnter={async (names) => {
            await session.enter((api) =>
              api.access.register({
                ...names,
                identity: identity.identity,
                invite: intent.invite,
              }),
            );
            leave(intent);
          }}
        />
      )}
    </AuthLayout>
  );
}
