import type { HealthProblem, Session } from "@kodama/client";
import { useCurrentLanguage } from "../../../i18n/i18n";
import { useLoad } from "../../../requests/useLoad";
import { usePolling } from "../../../requests/usePolling";

const POLL_INTERVAL_MS = 15_000;

/** Polls the server's health checks while the page is visible. Null until they are loaded. */
export function useHealthProblems({ api }: Pick<Session, "api">): readonly HealthProblem[] | null {
  const language = useCurrentLanguage();
  const health = useLoad((signal) => api.admin.health(language, { signal }), [api, language], {
    keepPrevious: true,
  });
  usePolling(health, POLL_INTERVAL_MS);
  return health.value?.problems ?? null;
}
