import { useChat, useChatState } from "@kodama/chat";
import type { EmailAddress } from "@kodama/client";
import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";
import { describeCodes } from "../../requests/describeCodes";
import { proofWithoutPassword } from "../signin/passkeys";
import type { Reauthentication } from "../signin/reauthentication";
import { redirectToProvider } from "../signin/singleSignOn";

/** Requests a verification link for a new address, or removes the address. */
export function EmailForm({
  address,
  hasPassword,
  providerId,
  onChange,
}: Reauthentication & {
  readonly address: EmailAddress;
  readonly onChange: () => void;
}) {
  const t = useT();
  const language = useCurrentLanguage();
  const { api } = useChat().client;
  const { access } = api;
  const self = useChatState((state) => state.self);
  // Without a mail server, only an administrator can change an address, and it needs no link.
  const isDirect = !address.available && !address.managed && self.admin === true;
  const [typed, setTyped] = useState<string>();
  const [password, setPassword] = useState("");
  const { run, busy, error } = useAction(describeCodes({ invalid: t("account.email.invalid") }));
  const current = address.email ?? "";
  const email = typed ?? current;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (email === current) {
      return;
    }
    void run(async () => {
      if (isDirect) {
        await api.admin.changePerson(self.userId, { email });
        setTyped(undefined);
        onChange();
        return;
      }
      if (providerId !== undefined) {
        await redirectToProvider(api, providerId, {
          purpose: { email, language },
          path: "/settings",
        });
        return;
      }
      const proof = hasPassword ? password : await proofWithoutPassword(access);
      if (proof !== undefined) {
        await access.changeEmail({ email, language }, proof);
        setTyped(undefined);
        setPassword("");
        onChange();
      }
    });
  };
  return (
    <form onSubmit={submit} className="space-y-3">
      <Field
        label={t("account.email")}
        hint={t(
          isDirect
            ? "auth.email.hint"
            : address.available || address.managed
              ? "account.email.hint"
              : "account.email.unavailable",
        )}
        type="email"
        autoComplete="email"
        value={email}
        readOnly={address.managed || !(address.available || isDirect)}
        onChange={(event) => setTyped(event.target.value)}
      />
      {email !== current && isDirect && (
        <Button kind="primary" type="submit" busy={busy}>
          {t("app.save")}
        </Button>
      )}
      {email !== current && !isDirect && (
        <>
          {providerId !== undefined && (
            <p className="phrases text-sm text-ink-soft">{t("sso.reauthenticate")}</p>
          )}
          {hasPassword && (
            <Field
              label={t("security.password.current")}
              type="password"
              autoComplete="current-password"
              value={password}
              onChange={(event) => setPassword(event.target.value)}
            />
          )}
          <Button
            kind="primary"
            type="submit"
            busy={busy}
            disabled={hasPassword && password === ""}
          >
            {t(email === "" ? "account.email.remove" : "account.email.send")}
          </Button>
        </>
      )}
      {address.pendingEmail !== undefined && (
        <div className="space-y-2 rounded-lg bg-wash p-3">
          <p role="status" className="text-sm wrap-anywhere">
            {t("account.email.pending", { email: address.pendingEmail })}
          </p>
          <Button
            size="small"
            busy={busy}
            onClick={() => void run(() => access.cancelEmailChange().then(onChange))}
          >
            {t("account.email.cancel")}
          </Button>
        </div>
      )}
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </form>
  );
}
