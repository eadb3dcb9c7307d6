import { useChat } from "@kodama/chat";
import type { ApiKey } from "@kodama/client";
import { Button, SettingGroup } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { ConfirmDialog, LoadStatus, useLoad } from "@kodama/ui/requests";
import { useId, useState } from "react";
import { ConfigForm } from "../config/ConfigForm";
import { ConfigQuantity } from "../config/ConfigQuantity";
import { NewApiKeyDialog } from "./NewApiKeyDialog";

/** Lists, creates and revokes API keys, and sets their maximum lifetime. */
export default function ApiKeysPage() {
  const t = useT();
  const { api } = useChat().client;
  const loaded = useLoad((signal) => api.admin.apiKeys.list({ signal }), [api]);
  const [isCreating, setCreating] = useState(false);
  const [revoking, setRevoking] = useState<ApiKey>();
  const list = loaded.value;
  if (list === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const active = list.apiKeys.filter(({ state }) => state === "active");
  const inactive = list.apiKeys.filter(({ state }) => state !== "active");
  return (
    <>
      <div className="flex flex-wrap items-center gap-3 py-3">
        <p className="phrases min-w-48 flex-1 text-sm text-ink-soft">{t("apiKeys.hint")}</p>
        <Button kind="primary" onClick={() => setCreating(true)}>
          {t("apiKeys.create")}
        </Button>
      </div>
      <LoadStatus of={loaded} quiet />
      {list.apiKeys.length === 0 && <p className="py-3 text-ink-soft">{t("apiKeys.none")}</p>}
      <ul className="divide-y divide-line">
        {active.map((key) => (
          <KeyRow key={key.keyId} apiKey={key} onRevoke={() => setRevoking(key)} />
        ))}
      </ul>
      {list.hasConfiguredKey && (
        <p className="phrases py-2 text-fine text-ink-faint">{t("apiKeys.configured")}</p>
      )}
      <SettingGroup title={t("apiKeys.policy")}>
        <ConfigForm label={t("apiKeys.policy")} onSaved={() => void loaded.reload()}>
          <ConfigQuantity
            name="api-keys.max-lifetime"
            units={["d", "h", "min"]}
            label={t("apiKeys.max")}
            hint={t("apiKeys.max.hint")}
          />
        </ConfigForm>
      </SettingGroup>
      {inactive.length > 0 && (
        <SettingGroup title={t("apiKeys.inactive")}>
          <ul className="divide-y divide-line">
            {inactive.map((key) => (
              <KeyRow key={key.keyId} apiKey={key} />
            ))}
          </ul>
        </SettingGroup>
      )}
      {isCreating && (
        <NewApiKeyDialog
          takenNames={active.map(({ name }) => name)}
          maxLifetimeS={list.maxLifetimeS}
          onChanged={loaded.reload}
          onClose={() => setCreating(false)}
        />
      )}
      {revoking !== undefined && (
        <ConfirmDialog
          title={t("apiKeys.revoke.title", { name: revoking.name })}
          hint={t("apiKeys.revoke.hint")}
          action={t("apiKeys.revoke")}
          onClose={() => setRevoking(undefined)}
          onConfirm={() => api.admin.apiKeys.revoke(revoking.keyId).finally(loaded.reload)}
        />
      )}
    </>
  );
}

function KeyRow({ apiKey, onRevoke }: { readonly apiKey: ApiKey; readonly onRevoke?: () => void }) {
  const t = useT();
  const dates = useDates();
  const id = useId();
  const end = apiKey.revokedAt ?? apiKey.expiresAt;
  const details = [
    apiKey.rights.map((right) => t(`apiKeys.${right}`)).join(", "),
    t("apiKeys.created", { date: dates.date(new Date(apiKey.createdAt)) }),
    end === undefined
      ? t("apiKeys.never")
      : t(`apiKeys.${apiKey.state}`, { date: dates.dateTime(new Date(end)) }),
  ];
  return (
    <li className="flex items-center gap-3 py-2.5">
      <div className="min-w-0 flex-1">
        <p id={id} translate="no" className="font-semibold wrap-anywhere">
          {apiKey.name}
        </p>
        <p className="text-fine text-ink-faint">{details.join(" · ")}</p>
      </div>
      {onRevoke && (
        <Button kind="quietDanger" size="small" aria-describedby={id} onClick={onRevoke}>
          {t("apiKeys.revoke")}
        </Button>
      )}
    </li>
  );
}
