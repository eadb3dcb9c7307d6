import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isProxySessionExpired, onProxySessionChange } from "@kodama/ui/requests";
import { useSyncExternalStore } from "react";

export function useProxySessionExpired(): boolean {
  return useSyncExternalStore(onProxySessionChange, isProxySessionExpired);
}

/** Offers a reload, which leads to the proxy's sign-in page. `save` stores unsent data first. */
export function ProxySessionBanner({ save }: { readonly save?: () => Promise<void> }) {
  const t = useT();
  const reload = async () => {
    await save?.();
    location.reload();
  };
  return (
    useProxySessionExpired() && (
      <div
        role="alert"
        className="rise flex min-h-10 shrink-0 items-center justify-center gap-2.5 px-4 py-1 text-fine"
      >
        <p className="phrases leading-snug">{t("connection.proxyExpired")}</p>
        <Button kind="primary" size="small" onClick={() => void reload()} className="shrink-0">
          {t("app.reload")}
        </Button>
      </div>
    )
  );
}
