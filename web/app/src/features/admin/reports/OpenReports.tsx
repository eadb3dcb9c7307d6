import { useChat, useChatState } from "@kodama/chat";
import { cx, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { Flag } from "lucide-react";
import { usePolling } from "../../../requests/usePolling";

const POLL_INTERVAL_MS = 30_000;
const MAX_COUNTED = 20;

/** Links an administrator to the reports that wait for review. Other users send no request. */
export function OpenReports({ className }: { readonly className?: string }) {
  const t = useT();
  const { api } = useChat().client;
  const isAdmin = useChatState((state) => state.self.admin === true);
  const loaded = useLoad(
    (signal) => api.admin.reports.list({ state: "open", limit: MAX_COUNTED }, { signal }),
    [api],
    { enabled: isAdmin },
  );
  usePolling(loaded, isAdmin ? POLL_INTERVAL_MS : undefined);
  const count = loaded.value?.reports.length ?? 0;
  return (
    count > 0 && (
      <Link
        to={{ page: "manage", section: "compliance", part: "reports" }}
        className={cx(
          "flex min-h-11 items-center gap-2 rounded-lg bg-warn-soft px-2.5 py-1 text-sm font-semibold text-warn-ink hover:underline md:min-h-9",
          className,
        )}
      >
        <Flag size={16} aria-hidden="true" className="shrink-0" />
        <span className="phrases">
          {loaded.value?.nextCursor === undefined
            ? t("reports.waiting", { count })
            : t("reports.waiting.more", { limit: MAX_COUNTED })}
        </span>
      </Link>
    )
  );
}
