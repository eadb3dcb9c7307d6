import { useChat } from "@kodama/chat";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { CheckResult } from "../CheckResult";
import { probeRelays, type RelayResult } from "./relayProbe";

/** Tests the TURN relay from this browser, and explains each failure. */
export function RelaySection() {
  const t = useT();
  const { admin } = useChat().client.api;
  const [results, setResults] = useState<readonly RelayResult[]>();
  const testing = useAction();
  const test = async () => {
    setResults(undefined);
    setResults(await probeRelays((await admin.callRelay()).iceServers));
  };
  return (
    <div className="space-y-3 py-3 text-sm">
      <p className="phrases text-ink-soft">{t("relay.hint")}</p>
      <Button busy={testing.busy} onClick={() => void testing.run(test)}>
        {t("relay.test")}
      </Button>
      {testing.error !== null && <ErrorNotice>{testing.error}</ErrorNotice>}
      <div aria-live="polite">
        {testing.busy && <p className="text-ink-soft">{t("relay.testing")}</p>}
        {results && (
          <ul aria-label={t("relay.results")} className="space-y-3">
            {results.length === 0 && (
              <CheckResult outcome="warning" title={t("relay.off")}>
                <p className="phrases">{t("relay.off.hint")}</p>
              </CheckResult>
            )}
            {results.map(({ url, outcome, detail }) => (
              <CheckResult
                key={url}
                outcome={outcome === "working" ? "passed" : "failed"}
                title={t(`relay.${outcome}`)}
              >
                <p lang="en" translate="no" className="font-mono text-fine">
                  {detail ? `${url} (${detail})` : url}
                </p>
                {outcome !== "working" && <p className="phrases">{t(`relay.${outcome}.hint`)}</p>}
              </CheckResult>
            ))}
          </ul>
        )}
      </div>
    </div>
  );
}
