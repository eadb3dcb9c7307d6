import {
  type Invitation,
  KodamaApi,
  ProblemError,
  type Registration,
  type Session,
  type SignInOptions,
} from "@kodama/client";
import { Button, ErrorNotice, Loading } from "@kodama/ui";
import { isolateName, Sentence, useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { navigate } from "../../browser/router";
import { duration } from "../../i18n/duration";
import { AccountForm } from "./AccountForm";
import { AuthLayout } from "./AuthLayout";
import { ClaimAccountForm } from "./ClaimAccountForm";
import { ForgotPasswordLink } from "./ForgotPasswordLink";
import { InvalidLink } from "./InvalidLink";
import { PasswordlessSignIn } from "./PasswordlessSignIn";
import { canUsePasskeys, createPasskey } from "./passkeys";
import { useSignInOptions } from "./policy";
import { SsoOnlySignIn } from "./SsoOnlySignIn";
import { useTwoFactor } from "./useTwoFactor";

/** The landing page of an invitation link: who invited the user to what, and a form to join. */
export default function InvitePage({
  session,
  code,
}: {
  readonly session: Session;
  readonly code: string;
}) {
  const t = useT();
  const { baseUrl } = session.api;
  const loaded = useLoad(
    (signal) => new KodamaApi({ baseUrl }).invitation(code, { signal }),
    [baseUrl, code],
  );
  const options = useSignInOptions(baseUrl);
  if (loaded.value && options) {
    return <Welcome session={session} code={code} invitation={loaded.value} options={options} />;
  }
  return isNotFound(loaded.failure) ? (
    <InvalidLink title={t("invited.over")} hint={t("invited.over.hint")} />
  ) : (
    <AuthLayout>{loaded.value ? <Loading /> : <LoadStatus of={loaded} />}</AuthLayout>
  );
}

function isNotFound(cause: unknown): boolean {
  return cause instanceof ProblemError && cause.status === 404;
}

function Welcome({
  session,
  code,
  invitation: { name, invitedBy, asked, rooms, guest, guestExpiresIn, account: invited },
  options,
}: {
  readonly session: Session;
  readonly code: string;
  readonly invitation: Invitation;
  readonly options: SignInOptions;
}) {
  const t = useT();
  // The user at the time the link was opened. Signing in changes the session before the flow
  // completes.
  const [self] = useState(session.user);
  const [hasAccount, setHasAccount] = useState(invited !== undefined);
  const [isException, setException] = useState(false);
  const ssoOnly =
    options.ssoOnly && !(guest && options.exemptGuests) && !(hasAccount && isException);
  const language = useCurrentLanguage();
  const second = useTwoFactor(session);
  const join = async () => {
    if (rooms.length > 0) {
      await session.api.acceptInvite(code);
    }
  };
  const enter = async (account: Registration) => {
    if (hasAccount) {
      await second.enter(() => session.login(account));
      await join();
    } else {
      await second.enter(() => session.register({ ...account, invite: code }));
    }
    open();
  };
  const enterByPasskey = async (user: Omit<Registration, "password">) => {
    const { access } = new KodamaApi({ baseUrl: session.api.baseUrl }); // No user is signed in yet.
    const requested = { ...user, invite: code };
    const answer = await createPasskey(await access.preparePasskeyAccount(requested));
    if (answer !== undefined) {
      await session.enter((api) => api.access.registerByPasskey({ ...answer, invite: code }));
      open();
    }
  };
  const claim = async (password: string) => {
    await second.enter(() => session.enter((api) => api.claimAccount({ invite: code, password })));
    open();
  };
  const open = () => {
    const [room] = rooms;
    navigate(room ? { page: "room", roomId: room.roomId } : { page: "home" }, "replace");
  };
  return (
    <AuthLayout
      belowSlot={
        !self && (
          <>
            {hasAccount && !invited?.claimable && !ssoOnly && <ForgotPasswordLink />}
            {!invited && (
              <p className="mt-5 flex flex-wrap items-center justify-center gap-x-1 text-sm text-ink-soft">
                <span>{t(hasAccount ? "auth.toRegister" : "auth.toSignIn")}</span>
                <button
                  type="button"
                  onClick={() => setHasAccount(!hasAccount)}
                  className="min-h-7 font-semibold text-accent-text underline underline-offset-2"
                >
                  {t(hasAccount ? "auth.register" : "auth.signIn")}
                </button>
              </p>
            )}
          </>
        )
      }
    >
      <h1 className="text-lg leading-snug font-bold wrap-anywhere">
        <Sentence
          text={
            asked
              ? t("invited.asked", { server: isolateName(name) })
              : t("invited.title", { name: isolateName(invitedBy), server: isolateName(name) })
          }
        />
      </h1>
      {rooms.length > 0 && (
        <div className="mt-2 text-ink-soft">
          <p>{t("invited.rooms")}</p>
          <ul translate="no" className="mt-1.5 flex flex-wrap gap-1.5">
            {rooms.map((room) => (
              <li
                key={room.roomId}
                className="max-w-full rounded-lg bg-wash px-2.5 py-1 text-fine font-semibold wrap-anywhere text-ink"
              >
                <bdi>{room.name ?? t("room.unnamed")}</bdi>
              </li>
            ))}
          </ul>
        </div>
      )}
      {guest && !self && !hasAccount && (
        <p className="phrases mt-3 text-sm text-ink-soft">
          {guestExpiresIn
            ? t("invited.guest.for", { period: duration(guestExpiresIn, language) })
            : t("invited.guest")}
        </p>
      )}
      <div className="mt-5">
        {self ? (
          <Join name={self.displayName} onJoin={() => join().then(open)} />
        ) : ssoOnly ? (
          <SsoOnlySignIn
            session={session}
            path="/"
            invite={code}
            onException={hasAccount ? () => setException(true) : undefined}
          />
        ) : (
          <>
            {second.form !== null && <div>{second.form}</div>}
            <div hidden={second.form !== null}>
              {invited?.claimable ? (
                <ClaimAccountForm
                  username={invited.username}
                  minPasswordLength={options.minPasswordLength}
                  onClaim={claim}
                />
              ) : (
                <AccountForm
                  username={invited?.username}
                  key={String(hasAccount)}
                  register={!hasAccount}
                  minPasswordLength={options.minPasswordLength}
                  onEnter={enter}
                  onPasskey={hasAccount || !canUsePasskeys() ? undefined : enterByPasskey}
                />
              )}
              <PasswordlessSignIn
                session={session}
                path="/"
                invite={code}
                onPasskey={() => void join().then(open)}
              />
            </div>
          </>
        )}
      </div>
    </AuthLayout>
  );
}

/** A signed-in user only has to confirm. */
function Join({
  name,
  onJoin,
}: {
  readonly name: string;
  readonly onJoin: () => Promise<unknown>;
}) {
  const t = useT();
  const joining = useAction();
  return (
    <div className="space-y-3">
      {joining.error !== null && <ErrorNotice>{joining.error}</ErrorNotice>}
      <Button
        kind="primary"
        busy={joining.busy}
        onClick={() => void joining.run(onJoin)}
        className="w-full md:min-h-11"
      >
        {t("invited.join")}
      </Button>
      <p className="text-center text-fine text-ink-faint">
        <Sentence text={t("invited.as", { name: isolateName(name) })} />
      </p>
    </div>
  );
}
