import type { Identity, IdentityProvider } from "@kodama/client";
import { useCallback, useEffect, useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { isolateName, Sentence } from "../../../i18n/Sentence";
import { useAction } from "../../../requests/useAction";
import { Button } from "../../../ui/Button";
import { ErrorNotice } from "../../../ui/Notice";
import { redirectToProvider } from "../singleSignOn";

/**
 * Lists the external identities linked to this account. Renders nothing if the server has no
 * identity provider.
 */
export function ExternalIdentities() {
  const t = useT();
  const { api } = useChat().client;
  const [providers, setProviders] = useState<readonly IdentityProvider[]>([]);
  const [identities, setIdentities] = useState<readonly Identity[]>([]);
  const { run, busy, error } = useAction();
  const read = useCallback(async () => setIdentities(await api.access.identities()), [api]);
  useEffect(() => {
    void run(async () => {
      setProviders(await api.access.providers());
      await read();
    });
  }, [api, run, read]);
  const missing = providers.filter(
    (provider) => !identities.some((identity) => identity.providerId === provider.providerId),
  );
  if (providers.length === 0 && identities.length === 0) {
    return null;
  }
  return (
    <section aria-busy={busy} className="mt-6">
      <h3 className="mb-1 text-sm font-semibold">{t("sso.title")}</h3>
      <ul className="divide-y divide-line">
        {identities.map((identity) => (
          <li key={identity.identityId} className="flex items-center gap-3 py-2">
            <div translate="no" className="min-w-0 flex-1 text-sm">
              <p className="truncate">{identity.provider}</p>
              <p className="truncate text-xs text-ink-soft">{identity.label}</p>
            </div>
            <Button
              kind="quietDanger"
              busy={busy}
              onClick={() => void run(() => api.access.unlink(identity.identityId).then(read))}
            >
              {t("sso.unlink")}
            </Button>
          </li>
        ))}
      </ul>
      {missing.map((provider) => (
        <Button
          key={provider.providerId}
          busy={busy}
          className="mt-2 mr-2"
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
