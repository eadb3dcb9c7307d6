import { KodamaApi } from "@kodama/client";
import { Button, ErrorNotice, Field, Link } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, useEffect, useRef, useState } from "react";
import { AuthLayout } from "./AuthLayout";

/**
 * The forgotten password page. It sends a reset link by email, or else refers the user to an
 * administrator.
 */
export default function ForgotPasswordPage({
  baseUrl,
  sendsMail,
  ssoOnly,
}: {
  readonly baseUrl: string;
  readonly sendsMail: boolean;
  readonly ssoOnly?: boolean | undefined;
}) {
  const t = useT();

  const [requested, setRequested] = useState(false);
  return (
    <AuthLayout
      belowSlot={
        <p className="mt-5 text-center text-sm">
          <Link
            to={{ page: "home" }}
            className="font-semibold text-accent-text underline underline-offset-2"
          >
            {t("forgotPassword.back")}
          </Link>
        </p>
      }
    >
      {ssoOnly && (
        <p className="phrases mb-4 rounded-lg bg-wash px-3 py-2.5 text-sm">
          {t("policy.forgotten")}
        </p>
      )}
      {requested || !sendsMail ? (
        <div role="status">
          <h1 className="text-lg font-bold">
            {t(requested ? "forgotPassword.asked" : "auth.forgotten")}
          </h1>
          <p className="phrases mt-2 text-ink-soft">
            {t(requested ? "forgotPassword.asked.hint" : "forgotPassword.admin")}
          </p>
        </div>
      ) : (
        <RequestResetForm baseUrl={baseUrl} onRequested={() => setRequested(true)} />
      )}
    </AuthLayout>
  );
}

function RequestResetForm({
  baseUrl,
  onRequested,
}: {
  readonly baseUrl: string;
  readonly onRequested: () => void;
}) {
  const t = useT();
  const { language } = useLanguage();
  const [name, setName] = useState("");
  const [tried, setTried] = useState(false);
  const asking = useAction();
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (name.trim() !== "") {
      void asking.run(async () => {
        await new KodamaApi({ baseUrl }).askForReset(name.trim(), language);
        onRequested();
      });
    }
  };
  return (
    <form onSubmit={submit} noValidate className="space-y-4">
      <h1 className="text-lg font-bold">{t("auth.forgotten")}</h1>
      <Field
        ref={first}
        label={t("forgotPassword.name")}
        name="username"
        value={name}
        onChange={(event) => setName(event.target.value)}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        hint={t("forgotPassword.hint")}
        error={tried && name.trim() === "" ? t("error.required") : undefined}
      />
      {asking.error !== null && <ErrorNotice>{asking.error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={asking.busy} className="w-full md:min-h-11">
        {t("forgotPassword.send")}
      </Button>
    </form>
  );
}
