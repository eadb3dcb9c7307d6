import type { KodamaApi } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction, useLoad } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";
import { AuthLayout } from "./AuthLayout";
import { PasswordField } from "./PasswordField";
import { proofWithoutPassword } from "./passkeys";
import { loadReauthentication } from "./reauthentication";
import { redirectToProvider } from "./singleSignOn";

/** Reauthenticates the signed-in user before an external identity is linked to their account. */
export function Reauthenticate({
  api,
  identity,
  onClose,
}: {
  readonly api: KodamaApi;
  readonly identity: string;
  readonly onClose: () => void;
}) {
  const t = useT();
  // If this fails, the server reports the problem on submit.
  const { value: method } = useLoad((signal) => loadReauthentication(api.access, signal), [api]);
  const isPrompting = method?.hasPassword ?? true;
  const [password, setPassword] = useState("");
  const confirming = useAction();
  const link = async () => {
    if (method?.providerId !== undefined) {
      await redirectToProvider(api, method.providerId, {
        purpose: { identity },
        path: "/settings",
      });
      return;
    }
    const proof = isPrompting ? password : await proofWithoutPassword(api.access);
    if (proof !== undefined) {
      await api.access.link(identity, proof);
      onClose();
    }
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void confirming.run(link);
  };
  return (
    <AuthLayout>
      <form onSubmit={submit} noValidate className="space-y-4">
        <h1 className="text-lg font-bold">{t("sso.confirm")}</h1>
        <p className="phrases text-ink-soft">{t("sso.confirm.hint")}</p>
        {method?.providerId !== undefined && (
          <p className="phrases text-ink-soft">{t("sso.reauthenticate")}</p>
        )}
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
        <Button kind="quiet" onClick={onClose} className="w-full">
          {t("app.cancel")}
        </Button>
      </form>
    </AuthLayout>
  );
}
