import {
  type Invitation,
  KodamaApi,
  ProblemError,
  type Registration,
  type Session,
} from "@kodama/client";
import { useCallback, useEffect, useState } from "react";
import { navigate } from "../../browser/router";
import { useT } from "../../i18n/i18n";
import { named, Sentence } from "../../i18n/Sentence";
import { describe } from "../../requests/errors";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { Spinner } from "../../ui/Spinner";
import { AccountForm } from "./AccountForm";
import { Entrance } from "./AuthLayout";
import { NoGood } from "./InvalidLink";
import { OtherWays } from "./PasswordlessSignIn";
import { canUsePasskeys, makePasskey } from "./passkeys";
import { useSecondStep } from "./useTwoFactor";

type Looked =
  | { readonly status: "looking" | "absent" }
  | { readonly status: "failed"; readonly cause: unknown }
  | { readonly status: "found"; readonly invitation: Invitation };

/** What opens by an invitation's link: who invites to what, and the way in. */
export default function InvitePage({
  session,
  code,
}: {
  readonly session: Session;
  readonly code: string;
}) {
  const t = useT();
  const { baseUrl } = session.api;
  const [looked, setLooked] = useState<Looked>({ status: "looking" });
  const look = useCallback(() => {
    setLooked({ status: "looking" });
    new KodamaApi({ baseUrl }).invitation(code).then(
      (invitation) => setLooked({ status: "found", invitation }),
      (cause: unknown) =>
        setLooked(isAbsent(cause) ? { status: "absent" } : { status: "failed", cause }),
    );
  }, [baseUrl, code]);
  useEffect(look, [look]);
  switch (looked.status) {
    case "looking":
      return (
        <Entrance>
          <div className="flex justify-center p-6">
            <Spinner label={t("app.loading")} />
          </div>
        </Entrance>
      );
    case "absent":
      return <NoGood title={t("invited.over")} hint={t("invited.over.hint")} />;
    case "failed":
      return (
        <Entrance>
          <ErrorNotice>{describe(looked.cause, t)}</ErrorNotice>
          <Button onClick={look} className="mt-4 w-full">
            {t("app.retry")}
          </Button>
        </Entrance>
      );
    case "found":
      return <Welcome session={session} code={code} invitation={looked.invitation} />;
  }
}

function isAbsent(cause: unknown): boolean {
  return cause instanceof ProblemError && cause.status === 404;
}

function Welcome({
  session,
  code,
  invitation: { name, invitedBy, asked, rooms },
}: {
  readonly session: Session;
  readonly code: string;
  readonly invitation: Invitation;
}) {
  const t = useT();
  // Who opened the link: entering changes that before it is done.
  const [self] = useState(session.user);
  const [hasAccount, setHasAccount] = useState(false);
  const second = useSecondStep(session);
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
      await session.register({ ...account, invite: code });
    }
    open();
  };
  const enterByPasskey = async (person: Omit<Registration, "password">) => {
    const { access } = new KodamaApi({ baseUrl: session.api.baseUrl }); // Nobody is signed in yet.
    const wanted = { ...person, invite: code };
    const answer = await makePasskey(await access.preparePasskeyAccount(wanted));
    if (answer !== undefined) {
      await session.enter((api) => api.access.registerByPasskey({ ...answer, invite: code }));
      open();
    }
  };
  const open = () => {
    const [room] = rooms;
    navigate(room ? { page: "room", roomId: room.roomId } : { page: "home" }, "replace");
  };
  return (
    <Entrance
      belowSlot={
        !self && (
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
        )
      }
    >
      <h1 className="text-lg leading-snug font-bold wrap-anywhere">
        <Sentence
          text={
            asked
              ? t("invited.asked", { server: named(name) })
              : t("invited.title", { name: named(invitedBy), server: named(name) })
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
      <div className="mt-5">
        {self ? (
          <Join name={self.displayName} onJoin={() => join().then(open)} />
        ) : (
          <>
            {second.form !== null && <div>{second.form}</div>}
            <div hidden={second.form !== null}>
              <AccountForm
                key={String(hasAccount)}
                register={!hasAccount}
                onEnter={enter}
                onPasskey={hasAccount || !canUsePasskeys() ? undefined : enterByPasskey}
              />
              <OtherWays
                session={session}
                path="/"
                invite={code}
                onPasskey={() => void join().then(open)}
              />
            </div>
          </>
        )}
      </div>
    </Entrance>
  );
}

/** Who is signed in already only has to want it. */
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
        <Sentence text={t("invited.as", { name: named(name) })} />
      </p>
    </div>
  );
}
