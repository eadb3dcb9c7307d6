import { useChat } from "@kodama/chat";
import { type IdentityProvider, ProblemError, type UserAccount } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, Empty, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmButton, describeError, LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";

/** Only the server's text names the account that has the identity. */
const describeLinkError: typeof describeError = (error, t) =>
  error instanceof ProblemError && error.code === "identity_taken"
    ? error.detail
    : describeError(error, t);

/** Manages a user's external identities for single sign-on: both linked and pending ones. */
export function ExternalIdentitiesDialog({
  user,
  providers,
  onClose,
}: {
  readonly user: UserAccount;
  readonly providers: readonly IdentityProvider[];
  readonly onClose: () => void;
}) {
  const t = useT();
  const { admin } = useChat().client.api;
  const loaded = useLoad(
    (signal) => admin.identities(user.userId, { signal }),
    [admin, user.userId],
  );
  const identities = loaded.value;
  const [typed, setTyped] = useState("");
  const [providerId, setProviderId] = useState(providers[0]?.providerId ?? "");
  const { run, busy, error } = useAction(describeLinkError);

  const end = (identityId: string) =>
    admin.endIdentity(user.userId, identityId).then(loaded.reload);
  const add = (event: FormEvent) => {
    event.preventDefault();
    const mark = typed.trim();
    if (mark !== "") {
      void run(async () => {
        const who = mark.includes("@") ? { email: mark } : { subject: mark };
        loaded.set(await admin.expectIdentity(user.userId, { providerId, ...who }));
        setTyped("");
      });
    }
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("identities.title", { name: user.displayName })}
      hint={t("identities.hint")}
    >
      <DialogBody>
        <LoadStatus of={loaded} />
        {identities?.length === 0 && <Empty title={t("identities.none")} />}
        <ul aria-busy={busy || loaded.loading} className="divide-y divide-line">
          {identities?.map(({ identityId, provider, label, expected }) => (
            <li key={identityId} className="flex items-center gap-3 py-2 text-sm">
              <div className="min-w-0 flex-1">
                <p translate="no" className="truncate">
                  {label}
                </p>
                <p className="flex gap-2 text-fine text-ink-soft">
                  <span translate="no">{provider}</span>
                  {expected && <span>{t("identities.expected")}</span>}
                </p>
              </div>
              <ConfirmButton
                title={t("sso.unlink.title", { name: label })}
                hint={t("sso.unlink.hint")}
                onConfirm={() => end(identityId)}
              >
                {t("identities.end")}
              </ConfirmButton>
            </li>
          ))}
        </ul>
        <form onSubmit={add} noValidate className="flex items-start gap-2 pt-3">
          {providers.length > 1 && (
            <select
              aria-label={t("identities.provider")}
              value={providerId}
              onChange={(event) => setProviderId(event.target.value)}
              className="mt-6.5 h-11 rounded-lg border border-line-strong bg-surface px-2"
            >
              {providers.map((provider) => (
                <option key={provider.providerId} value={provider.providerId}>
                  {provider.name}
                </option>
              ))}
            </select>
          )}
          <Field
            data-autofocus
            label={t("identities.who")}
            value={typed}
            autoCapitalize="none"
            autoComplete="off"
            spellCheck={false}
            onChange={(event) => setTyped(event.target.value)}
            className="min-w-0 flex-1"
          />
          <Button kind="primary" type="submit" busy={busy} className="mt-6.5 min-h-11 md:min-h-11">
            {t("identities.add")}
          </Button>
        </form>
        {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.close")}</Button>
      </DialogActions>
    </Dialog>
  );
}
