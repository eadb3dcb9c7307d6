import { Button } from "@kodama/ui";
import { readStorage, writeStorage } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import { HeaderNotice } from "./HeaderNotice";

const DISMISSED_KEY = "kodama.pollingNotice";

/** Explains the HTTP fallback until the user closes the notice on this device. */
export function PollingNotice() {
  const t = useT();
  const [isDismissed, setDismissed] = useState(() => readStorage(DISMISSED_KEY) !== null);
  const dismiss = () => {
    writeStorage(DISMISSED_KEY, "dismissed");
    setDismissed(true);
  };
  return (
    !isDismissed && (
      <HeaderNotice role="status">
        <p className="phrases leading-snug">{t("connection.polling")}</p>
        <Button size="small" onClick={dismiss} className="shrink-0">
          {t("app.close")}
        </Button>
      </HeaderNotice>
    )
  );
}
