import type { DeviceDelivery } from "@kodama/client";
import { useChat } from "@kodama/react/internal/chat/context";
import { useT } from "@kodama/react/internal/i18n/i18n";
import { useAction } from "@kodama/react/internal/requests/useAction";
import { Button } from "@kodama/react/internal/ui/Button";
import { ErrorNotice } from "@kodama/react/internal/ui/Notice";
import { Setting } from "@kodama/react/internal/ui/Setting";
import { useState } from "react";
import { DeviceResults } from "./DeviceResults";

/** Sends a test notification to the user's devices and shows the push services' responses. */
export function TestNotification() {
  const t = useT();
  const { api } = useChat().client;
  const [devices, setDevices] = useState<readonly DeviceDelivery[]>();
  const { run, busy, error } = useAction();
  const send = async () => {
    setDevices(undefined);
    setDevices(await api.sendTestNotification());
  };
  return (
    <div>
      <Setting label={t("notify.test")}>
        <Button busy={busy} onClick={() => void run(send)}>
          {t("notify.test.send")}
        </Button>
      </Setting>
      <div aria-live="polite">
        {devices?.length === 0 && (
          <p className="pb-2 text-sm text-ink-soft">{t("notify.test.none")}</p>
        )}
        {devices && <DeviceResults devices={devices} />}
      </div>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
    </div>
  );
}
