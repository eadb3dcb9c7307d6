import { type FormEvent, useState } from "react";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { useLoad } from "../../requests/useLoad";
import { Button } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { AuthLayout } from "./AuthLayout";
import { PasswordField } from "./PasswordField";

/** Reauthenticates the signed-in user before an external identity is linked to their account. */
export function Reauthenticate({
  hasPassword,
  onConfirm,
  onCancel,
}: {
  readonly hasPassword: () => Promise<boolean>;
  /** Called with the password, if the user has one. */
  readonly onConfirm: (password: string | undefined) => Promise<unknown>;
  readonly onCancel: () => void;
}) {
  const t = useT();
  // If this fails, the server reports the problem on submit.
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is requested once
  const { value: isPrompting = true } = useLoad(() => hasPassword(), []);
  const [password, setPassword] = useState("");
  const confirming = useAction();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void confirming.run(() => onConfirm(isPrompting ? password : undefined));
  };
  return (
    <AuthLayout>
      <form onSubmit={submit} noValidate className="space-y-4">
        <h1 className="text-lg font-bold">{t("sso.confirm")}</h1>
        <p className="phrases text-ink-soft">{t("sso.confirm.hint")}</p>
        {isPrompting && (
          <PasswordField
            label={t("security.password.current")}
            value={password}
            onChange={(event) => setPassword(event.target.value)}
            autoComplete="current-password"
          />
        )}
        {confirming.error !== null && <ErrorNotice>{confirming.error}</ErrorNotice>}
        <Button
          kind="primary"
          type="submit"
          busy={confirming.busy}
          disabled={isPrompting && password === ""}
          className="w-full md:min-h-11"
        >
          {t("sso.confirm.do")}
        </Button>
        <Button kind="quiet" onClick={onCancel} className="w-full">
          {t("app.cancel")}
        </Button>
      </form>
    </AuthLayout>
  );
}
