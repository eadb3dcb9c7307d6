import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { isPassword } from "@kodama/ui/text";
import { type FormEvent, useEffect, useRef, useState } from "react";
import { PasswordField } from "./PasswordField";
import { describeSignInError } from "./policy";

/** Lets an invited user choose the first password of an imported account. */
export function ClaimAccountForm({
  username,
  minPasswordLength: min,
  onClaim,
}: {
  readonly username: string;
  readonly minPasswordLength: number;
  readonly onClaim: (password: string) => Promise<unknown>;
}) {
  const t = useT();
  const [password, setPassword] = useState("");
  const [tried, setTried] = useState(false);
  const { run, busy, error } = useAction(describeSignInError);
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const isValid = isPassword(password, min);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(true);
    if (isValid) {
      void run(() => onClaim(password));
    }
  };
  return (
    <form onSubmit={submit} noValidate className="space-y-4">
      <p className="phrases text-sm text-ink-soft">{t("invited.claim")}</p>
      <Field label={t("auth.username")} value={username} readOnly autoComplete="username" />
      <PasswordField
        ref={first}
        label={t("auth.password")}
        value={password}
        onChange={(event) => setPassword(event.target.value)}
        autoComplete="new-password"
        hint={t("auth.password.hint", { min })}
        error={tried && !isValid ? t("auth.password.range", { min }) : undefined}
      />
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      <Button kind="primary" type="submit" busy={busy} className="w-full md:min-h-11">
        {t(busy ? "auth.working" : "invited.join")}
      </Button>
    </form>
  );
}
