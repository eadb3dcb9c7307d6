import { useChat } from "@kodama/chat";
import type { DeviceDelivery } from "@kodama/client";
import { Button, ErrorNotice, Setting } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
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
