import { Button, Empty } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useChatState } from "../../chat/context";

/** Replaces a conversation that could not be loaded and has no offline copy. */
export function LoadFailure({ onRetry }: { readonly onRetry: () => void }) {
  const t = useT();
  const isOnline = useChatState(({ connection }) => connection.status === "online");
  return (
    <Empty
      title={t(isOnline ? "history.failed" : "history.offline")}
      {...(!isOnline && { hint: t("history.offline.hint") })}
    >
      <Button onClick={onRetry}>{t("app.retry")}</Button>
    </Empty>
  );
}
