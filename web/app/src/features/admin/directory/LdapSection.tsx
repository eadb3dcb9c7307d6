import { useChat } from "@kodama/chat";
import type { LdapSyncRequest } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ConfirmDialog, LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { usePolling } from "../../../requests/usePolling";

import { SyncReport } from "./SyncReport";

/** The polling interval while a sync is running. */
const POLL_MS = 1_000;

/** The LDAP dry run and sync, with the latest reports. */
export function LdapSection() {
  const t = useT();
  const { ldap } = useChat().client.api.admin;
  const loaded = useLoad((signal) => ldap.status({ signal }), [ldap]);
  const { value: status, failure } = loaded;
  usePolling(loaded, failure ? 5 * POLL_MS : status?.running ? POLL_MS : undefined);
  const [isForcing, setForcing] = useState(false);
  const starting = useAction();

  const { error } = starting;
  if (!status?.configured) {
    return (
      <div className="py-3">
        {status ? (
          <p className="phrases text-ink-soft">{t("ldap.off")}</p>
        ) : (
          <LoadStatus of={loaded} />
        )}
      </div>
    );
  }
  const { url, lastSync, lastDryRun } = status;
  const isRunning = starting.busy || status.running === true;
  // A dry run before the last sync no longer shows what would change.
  const dryRun =
    lastSync && lastDryRun && Date.parse(lastDryRun.finishedAt) < Date.parse(lastSync.finishedAt)
      ? undefined
      : lastDryRun;
  const latest = dryRun ?? lastSync;
  const sync = (request: LdapSyncRequest) => ldap.sync(request).finally(loaded.reload);
  return (
    <>
      <div className="space-y-3 py-3">
        <p translate="no" className="wrap-anywhere">
          {url}
        </p>
        <div className="flex flex-wrap gap-2">
          <Button busy={isRunning} onClick={() => void starting.run(() => sync({ dryRun: true }))}>
            {t("ldap.dryRun")}
          </Button>
          <Button busy={isRunning} onClick={() => void starting.run(() => sync({}))}>
            {t("ldap.sync")}
          </Button>
          {latest?.state === "stopped" && (
            <Button kind="quietDanger" busy={isRunning} onClick={() => setForcing(true)}>
              {t("ldap.force")}
            </Button>
          )}
        </div>
        <p role="status" className={latest && !isRunning ? "sr-only" : "text-fine text-ink-soft"}>
          {t(isRunning ? "ldap.running" : latest ? `ldap.state.${latest.state}` : "ldap.never")}
        </p>
        <LoadStatus of={loaded} quiet />
        {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      </div>
      {dryRun && <SyncReport title={t("ldap.lastDryRun")} report={dryRun} />}
      {lastSync && <SyncReport title={t("ldap.lastSync")} report={lastSync} />}
      {isForcing && (
        <ConfirmDialog
          title={t("ldap.force.title")}
          hint={t("ldap.force.hint", { count: latest?.users.deactivated ?? 0 })}
          action={t("ldap.force")}
          onConfirm={() => sync({ force: true })}
          onClose={() => setForcing(false)}
        />
      )}
    </>
  );
}
