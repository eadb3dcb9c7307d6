import { useChat } from "@kodama/chat";
import type { HealthProblem } from "@kodama/client";
import { useCurrentLanguage } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { usePolling } from "../../../requests/usePolling";

const POLL_INTERVAL_MS = 15_000;

/** Polls the server's health checks while the page is visible. Null until they are loaded. */
export function useHealthProblems(isAdmin: boolean): readonly HealthProblem[] | null {
  const { api } = useChat().client;
  const language = useCurrentLanguage();
  const health = useLoad(
    async (signal) => (isAdmin ? api.admin.health(language, { signal }) : null),
    [api, language, isAdmin],
    {
      keepPrevious: true,
    },
  );
  usePolling(health, POLL_INTERVAL_MS);
  return health.value?.problems ?? null;
}
