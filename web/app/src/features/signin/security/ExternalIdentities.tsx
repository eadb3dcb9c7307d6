import { useChat } from "@kodama/chat";
import { Button, ErrorNotice } from "@kodama/ui";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
import { ConfirmButton, LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { describeSignInError } from "../policy";
import { redirectToProvider } from "../singleSignOn";

/**
 * Lists the external identities linked to this account. Renders nothing if the server has no
 * identity provider.
 */
export function ExternalIdentities() {
  const t = useT();
  const { api } = useChat().client;
  const loaded = useLoad(
    (signal) => Promise.all([api.access.providers({ signal }), api.access.identities({ signal })]),
    [api],
  );
  const [providers = [], identities = []] = loaded.value ?? [];
  const { run, busy, error } = useAction(describeSignInError);
  const missing = providers.filter(
    (provider) => !identities.some((identity) => identity.providerId === provider.providerId),
  );
  if (providers.length === 0 && identities.length === 0 && loaded.failure == null) {
    return null;
  }
  return (
    <section aria-busy={busy} className="mt-6">
      <h3 className="mb-1 text-sm font-semibold">{t("sso.title")}</h3>
      <LoadStatus of={loaded} />
      <ul className="divide-y divide-line">
        {identities.map((identity) => (
          <li key={identity.identityId} className="flex items-center gap-3 py-2">
            <div translate="no" className="min-w-0 flex-1 text-sm">
              <p className="truncate">{identity.provider}</p>
              <p className="truncate text-xs text-ink-soft">{identity.label}</p>
            </div>
            <ConfirmButton
              title={t("sso.unlink.title", { name: identity.label })}
              hint={t("sso.unlink.hint")}
              describeError={describeSignInError}
              onConfirm={() => api.access.unlink(identity.identityId).then(loaded.reload)}
            >
              {t("sso.unlink")}
            </ConfirmButton>
          </li>
        ))}
      </ul>
      {missing.map((provider) => (
        <Button
          key={provider.providerId}
          busy={busy}
          className="mt-2 me-2"
          onClick={() =>
            void run(() =>
              redirectToProvider(api, provider.providerId, { purpose: "link", path: "/settings" }),
            )
          }
        >
          <Sentence text={t("sso.link", { name: isolateName(provider.name) })} />
        </Button>
      ))}
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </section>
  );
}
