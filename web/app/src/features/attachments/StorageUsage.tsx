import { useChat } from "@kodama/chat";
import { Setting } from "@kodama/ui";
import { useFormatSize, useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";

/** Shows the user's file storage usage, if there is a quota. */
export function StorageUsage() {
  const t = useT();
  const size = useFormatSize();
  const { api } = useChat().client;
  // On failure, show nothing rather than a wrong number.
  const { value: stored } = useLoad((signal) => api.files.stored({ signal }), [api]);
  if (stored?.quota === undefined) {
    return null;
  }
  const { filesBytes, quota } = stored;
  const used = t("quota.used", { used: size(filesBytes), all: size(quota) });
  return (
    <Setting label={t("quota.own")} hint={used}>
      <meter
        aria-label={t("quota.own")}
        aria-valuetext={used}
        min={0}
        max={quota}
        high={quota * 0.9}
        optimum={0}
        value={filesBytes}
        className="h-2.5 w-40"
      />
    </Setting>
  );
}
