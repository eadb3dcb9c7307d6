import { type ConfirmedIdentity, KodamaApi, type Registration, type Session } from "@kodama/client";
import { useEffect, useRef, useState } from "react";
import { navigate, parseRoute } from "../../browser/router";
import { useT } from "../../i18n/i18n";
import { describe } from "../../requests/errors";
import { Spinner } from "../../ui/Spinner";
import { AccountForm } from "./AccountForm";
import { Entrance } from "./AuthLayout";
import { NoGood } from "./InvalidLink";
import { NewPerson } from "./NewAccountForm";
import { proofWithoutPassword } from "./passkeys";
import { Confirm } from "./Reauthenticate";
import { comeBack, type Errand } from "./singleSignOn";
import { useSecondStep } from "./useTwoFactor";

type Found =
  | { readonly status: "looking" }
  | { readonly status: "failed"; readonly why: string | undefined }
  | {
      /** Who comes has no account by that yet, or is to say that it is to open theirs. */
      readonly status: "new" | "link";
      readonly identity: ConfirmedIdentity;
      readonly errand: Errand;
    };

/** Where a company's page sends people back to: into the chat, or to a name for who is new. */
export default function CompanyPage({
  session,
  code: provider,
}: {
  readonly session: Session;
  readonly code: string;
}) {
  const t = useT();
  const [found, setFound] = useState<Found>({ status: "looking" });
  const begun = useRef(false);
  useEffect(() => {
    if (begun.current) {
      return;
    }
    begun.current = true; // What came back is good once.
    const back = comeBack(location.search);
    history.replaceState(history.state, "", location.pathname);
    if (back === undefined) {
      setFound({ status: "failed", why: undefined });
      return;
    }
    enter(session, provider, back).then(
      (identity) => {
        if (identity !== undefined) {
          const { errand } = back;
          setFound({ status: errand.purpose === "link" ? "link" : "new", identity, errand });
        }
      },
      (cause: unknown) => setFound({ status: "failed", why: describe(cause, t) }),
    );
  }, [session, provider, t]);
  switch (found.status) {
    case "looking":
      return (
        <Entrance>
          <div className="flex justify-center p-6">
            <Spinner label={t("app.loading")} />
          </div>
        </Entrance>
      );
    case "failed":
      return <NoGood title={t("company.failed")} hint={found.why ?? t("company.failed.hint")} />;
    case "link":
      return (
        <Confirm
          onConfirm={async (password) => {
            const { access } = session.api;
            const proof = password ?? (await proofWithoutPassword(access));
            if (proof !== undefined) {
              await access.link(found.identity.identity, proof);
              leave(found.errand);
            }
          }}
          hasPassword={async () => (await session.api.access.secondStep()).password}
          onCancel={() => leave(found.errand)}
        />
      );
    case "new":
      return <Newcomer session={session} identity={found.identity} errand={found.errand} />;
  }
}

/** Goes on with what somebody left for; answers who they are when they have no account yet. */
async function enter(
  session: Session,
  provider: string,
  { answer, errand }: NonNullable<ReturnType<typeof comeBack>>,
): Promise<ConfirmedIdentity | undefined> {
  const open = new KodamaApi({ baseUrl: session.api.baseUrl });
  const confirmed = await open.access.returnFrom(provider, answer);
  if (errand.purpose === "link") {
    return confirmed;
  }
  if (confirmed.known) {
    await session.enter((api) => api.access.signIn(confirmed.identity));
    if (errand.invite !== undefined) {
      await session.api.acceptInvite(errand.invite).catch(() => undefined); // It may be over.
    }
  } else {
    return confirmed;
  }
  leave(errand);
  return undefined;
}

function leave(errand: Errand): void {
  navigate(errand.invite === undefined ? parseRoute(errand.path) : { page: "home" }, "replace");
}

/** Somebody whom the company knows and this server does not, or not by that. */
function Newcomer({
  session,
  identity,
  errand,
}: {
  readonly session: Session;
  readonly identity: ConfirmedIdentity;
  readonly errand: Errand;
}) {
  const t = useT();
  const [hasAccount, setHasAccount] = useState(false);
  const second = useSecondStep(session);
  const connect = async (account: Registration) => {
    await second.enter(() => session.login(account));
    await session.api.access.link(identity.identity, account.password);
    if (errand.invite !== undefined) {
      await session.api.acceptInvite(errand.invite).catch(() => undefined);
    }
    leave(errand);
  };
  return (
    <Entrance
      belowSlot={
        <p className="mt-5 flex flex-wrap items-center justify-center gap-x-1 text-sm text-ink-soft">
          <span>{t(hasAccount ? "auth.toRegister" : "auth.toSignIn")}</span>
          <button
            type="button"
            onClick={() => setHasAccount(!hasAccount)}
            className="min-h-7 font-semibold text-accent-text underline underline-offset-2"
          >
            {t(hasAccount ? "auth.register" : "company.connect")}
          </button>
        </p>
      }
    >
      {hasAccount ? (
        <>
          {second.form !== null && <div>{second.form}</div>}
          <div hidden={second.form !== null}>
            <p className="phrases mb-4 text-ink-soft">{t("company.connect.hint")}</p>
            <AccountForm register={false} title={t("company.connect")} onEnter={connect} />
          </div>
        </>
      ) : (
        <NewPerson
          identity={identity}
          onEnter={async (names) => {
            await session.enter((api) =>
              api.access.register({
                ...names,
                identity: identity.identity,
                invite: errand.invite,
              }),
            );
            leave(errand);
          }}
        />
      )}
    </Entrance>
  );
}
