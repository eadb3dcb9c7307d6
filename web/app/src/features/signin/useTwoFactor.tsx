import { ProblemError, type Session } from "@kodama/client";
import { Button, ErrorNotice, Field, Loading, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, type ReactNode, Suspense, useCallback, useState } from "react";
import { PasskeyButton } from "./PasskeyButton";
import { canUsePasskeys } from "./passkeys";
import { describeSignInError } from "./policy";

const EnrollmentForm = lazyComponent(() => import("./EnrollmentForm"));

interface Challenge {
  readonly policy: string | undefined;
  readonly ticket: string;
  readonly done: () => void;
  readonly cancel: () => void;
}

/**
 * Adds two-factor authentication to a sign-in page. If the server requires a code, a passkey or an
 * enrollment, `form` asks for it and should replace the page's content. The sign-in then continues.
 * With `isReset`, the ticket carries a new password, so a passkey must present it too.
 */
export function useTwoFactor(
  session: Session,
  { isReset = false } = {},
): {
  readonly form: ReactNode;
  readonly enter: (signIn: () => Promise<unknown>) => Promise<void>;
} {
  const [waiting, setWaiting] = useState<Challenge | null>(null);
  const enter = useCallback(async (signIn: () => Promise<unknown>) => {
    try {
      await signIn();
    } catch (rejection) {
      if (!(rejection instanceof ProblemError) || rejection.code !== "second_step_required") {
        throw rejection;
      }
      const { ticket = "", policy } = rejection;
      await new Promise<void>((done, refuse) =>
        setWaiting({ policy, ticket, done, cancel: () => refuse(rejection) }),
      ).finally(() => setWaiting(null));
    }
  }, []);
  if (waiting?.policy === "enrollment") {
    const form = (
      <Suspense fallback={<Loading />}>
        <EnrollmentForm
          session={session}
          ticket={waiting.ticket}
          onDone={waiting.done}
          onBack={waiting.cancel}
        />
      </Suspense>
    );
    return { form, enter };
  }
  const passkeySlot = waiting && canUsePasskeys() && (
    <PasskeyButton
      session={session}
      resetTicket={isReset ? waiting.ticket : undefined}
      onEntered={waiting.done}
    />
  );
  if (waiting?.policy === "passkey") {
    return { form: <PasskeyPrompt passkeySlot={passkeySlot} onBack={waiting.cancel} />, enter };
  }
  const form = waiting && (
    <CodeForm
      passkeySlot={passkeySlot}
      onBack={waiting.cancel}
      onCode={async (code) => {
        await session.enter((api) => api.access.signInByTwoFactor(waiting.ticket, code));
        waiting.done();
      }}
    />
  );
  return { form, enter };
}

function PasskeyPrompt({
  passkeySlot,
  onBack,
}: {
  readonly passkeySlot: ReactNode;
  readonly onBack: () => void;
}) {
  const t = useT();
  return (
    <div className="space-y-4">
      <h1 className="text-lg font-bold">{t("twoFactor.title")}</h1>
      <p role="alert" className="phrases text-ink-soft">
        {t("policy.passkey")}
      </p>
      {passkeySlot}
      <Button kind="quiet" onClick={onBack} className="w-full">
        {t("twoFactor.back")}
      </Button>
    </div>
  );
}

function CodeForm({
  passkeySlot,
  onCode,
  onBack,
}: {
  readonly passkeySlot: ReactNode;
  readonly onCode: (code: string) => Promise<unknown>;
  readonly onBack: () => void;
}) {
  const t = useT();
  const [code, setCode] = useState("");
  const sending = useAction(describeSignInError);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (code.trim() !== "") {
      void sending.run(() => onCode(code));
    }
  };
  return (
    <form onSubmit={submit} noValidate className="space-y-4">
      <h1 className="text-lg font-bold">{t("twoFactor.title")}</h1>
      <Field
        ref={(field) => field?.focus()}
        label={t("twoFactor.code")}
        name="code"
        value={code}
        onChange={(event) => setCode(event.target.value)}
        autoComplete="one-time-code"
        autoCapitalize="none"
        spellCheck={false}
        hint={t("twoFactor.code.hint")}
      />
      {sending.error !== null && <ErrorNotice>{sending.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={sending.busy} className="w-full md:min-h-11">
        {sending.busy ? t("auth.working") : t("auth.signIn")}
      </Button>
      {passkeySlot}
      <Button kind="quiet" onClick={onBack} className="w-full">
        {t("twoFactor.back")}
      </Button>
    </form>
  );
}
