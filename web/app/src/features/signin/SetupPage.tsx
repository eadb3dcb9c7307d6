import { ProblemError, type Registration, type ServerInfo, type Session } from "@kodama/client";
import { Button, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isRoomName, MAX_ROOM_NAME } from "@kodama/ui/text";
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { useTeamName } from "../../browser/teamName";
import { AccountForm } from "./AccountForm";
import { AuthLayout } from "./AuthLayout";
import { SetupCodeStep } from "./SetupCodeStep";
import { forgetSetupCode, isSetupCodeRejection, takeSetupCode } from "./setupCode";
import { useTwoFactor } from "./useTwoFactor";

type SetupStep = "name" | "registration" | "account";

/**
 * The setup wizard of a new server. It asks one question at a time and ends with the first
 * invitation.
 */
export default function SetupPage({
  session,
  serverInfo: { fixed = [], signIn, setupCodeRequired },
  invitationSlot,
  onAlreadySetUp,
}: {
  readonly session: Session;
  readonly serverInfo: ServerInfo;
  readonly invitationSlot: ReactNode;
  /** Continues to the normal sign-in, for example if another user completed setup first. */
  readonly onAlreadySetUp: () => void;
}) {
  const t = useT();
  // Settings fixed by the server's configuration are skipped.
  const questions = (["name", "registration", "account"] as const).filter(
    (item) => !fixed.includes(item),
  );
  const [at, setAt] = useState(0);
  const [name, setName] = useState("");
  const [registration, setRegistration] = useState<"invite" | "open">("invite");
  const [came, setCame] = useState<"first" | "late">();
  const [setupCode, setSetupCode] = useState(takeSetupCode);
  const [rejected, setRejected] = useState(false);
  // Opening the link in this tab changes only the fragment, which does not reload the page.
  useEffect(() => {
    const take = () => {
      const opened = takeSetupCode();
      setSetupCode((known) => opened ?? known);
    };
    addEventListener("hashchange", take);
    return () => removeEventListener("hashchange", take);
  }, []);
  const second = useTwoFactor(session);
  const enter = async (account: Registration) => {
    try {
      await second.enter(() =>
        session.setUp({
          ...account,
          ...(setupCode !== undefined && { setupCode }),
          ...(questions.includes("name") && { name: name.trim() }),
          ...(questions.includes("registration") && { registration }),
        }),
      );
      if (name.trim() !== "" && questions.includes("name")) {
        useTeamName.setState({ name: name.trim() });
      }
      forgetSetupCode();
      setCame("first");
    } catch (rejection) {
      if (rejection instanceof ProblemError && rejection.code === "already_set_up") {
        forgetSetupCode();
        setCame("late");
      } else if (isSetupCodeRejection(rejection)) {
        forgetSetupCode();
        setSetupCode(undefined);
        setRejected(true);
      }
      throw rejection;
    }
  };
  if (came === "first") {
    return <AuthLayout>{invitationSlot}</AuthLayout>;
  }
  if (came === "late") {
    return (
      <AuthLayout>
        <h1 className="phrases text-lg font-bold">{t("error.already_set_up")}</h1>
        <p className="phrases mt-2 text-ink-soft">{t("onboarding.late")}</p>
        <Button kind="primary" onClick={onAlreadySetUp} className="mt-5 w-full md:min-h-11">
          {t("auth.signIn")}
        </Button>
      </AuthLayout>
    );
  }
  if (setupCode === undefined && (setupCodeRequired || rejected)) {
    return (
      <AuthLayout
        belowSlot={
          <p className="mt-4 text-center">
            <Button kind="quiet" onClick={onAlreadySetUp}>
              {t("auth.signIn")}
            </Button>
          </p>
        }
      >
        <SetupCodeStep rejected={rejected} onNext={setSetupCode} />
      </AuthLayout>
    );
  }
  const question: SetupStep = questions[at] ?? "account";
  const next = () => setAt(at + 1);
  return (
    <AuthLayout
      belowSlot={
        at > 0 &&
        second.form === null && (
          <p className="mt-4 text-center">
            <Button kind="quiet" onClick={() => setAt(at - 1)}>
              {t("app.back")}
            </Button>
          </p>
        )
      }
    >
      <p className="text-fine text-ink-soft">
        {t("onboarding.step", { step: at + 1, count: questions.length })}
      </p>
      {question === "name" && <TeamNameStep name={name} onChange={setName} onNext={next} />}
      {question === "registration" && (
        <RegistrationStep registration={registration} onChange={setRegistration} onNext={next} />
      )}
      {question === "account" && (
        <>
          <h1 className="mb-1 text-lg font-bold">{t("onboarding.account")}</h1>
          <p className="phrases mb-4 text-sm text-ink-soft">{t("onboarding.account.hint")}</p>
          <div hidden={second.form !== null}>
            <AccountForm
              register
              asksForEmail
              minPasswordLength={signIn?.minPasswordLength}
              onEnter={enter}
            />
          </div>
          {second.form !== null && <div>{second.form}</div>}
        </>
      )}
    </AuthLayout>
  );
}

function TeamNameStep({
  name,
  onChange,
  onNext,
}: {
  readonly name: string;
  readonly onChange: (name: string) => void;
  readonly onNext: () => void;
}) {
  const t = useT();
  const [tried, setTried] = useState(false);
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const good = isRoomName(name);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (good) {
      onNext();
    }
  };
  return (
    <form onSubmit={submit} noValidate className="space-y-4">
      <h1 className="text-lg font-bold">{t("onboarding.name")}</h1>
      <Field
        ref={first}
        label={t("team.name")}
        value={name}
        onChange={(event) => onChange(event.target.value)}
        autoComplete="organization"
        hint={t("onboarding.name.hint")}
        error={tried && !good ? t("error.roomName.form", { max: MAX_ROOM_NAME }) : undefined}
      />
      <NextButton />
    </form>
  );
}

function RegistrationStep({
  registration,
  onChange,
  onNext,
}: {
  readonly registration: "invite" | "open";
  readonly onChange: (registration: "invite" | "open") => void;
  readonly onNext: () => void;
}) {
  const t = useT();
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onNext();
  };
  return (
    <form onSubmit={submit} className="space-y-4">
      <fieldset>
        <legend className="mb-2">
          <h1 className="text-lg font-bold">{t("onboarding.who")}</h1>
        </legend>
        {(["invite", "open"] as const).map((value) => (
          <label key={value} className="flex min-h-11 items-center gap-3">
            <input
              ref={value === registration ? first : undefined}
              type="radio"
              name="registration"
              checked={registration === value}
              onChange={() => onChange(value)}
              className="size-4.5 shrink-0 accent-ink"
            />
            <span>{t(`onboarding.who.${value}`)}</span>
          </label>
        ))}
      </fieldset>
      <NextButton />
    </form>
  );
}

function NextButton() {
  const t = useT();
  return (
    <Button kind="primary" type="submit" className="w-full md:min-h-11">
      {t("onboarding.next")}
    </Button>
  );
}
