import type { HealthProblem, Session } from "@kodama/client";
import { useEffect, useState } from "react";
import { useCurrentLanguage } from "../../../i18n/i18n";

const POLL_INTERVAL_MS = 15_000;

/** Polls the server's health checks while the page is visible. Null until they are loaded. */
export function useHealthProblems({ api }: Pick<Session, "api">): readonly HealthProblem[] | null {
  const language = useCurrentLanguage();
  const [problems, setProblems] = useState<readonly HealthProblem[] | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const read = () =>
      api.admin.health(language).then(
        (health) => isCurrent && setProblems(health.problems),
        () => undefined, // The next poll retries.
      );
    void read();
    const timer = setInterval(
      () => document.visibilityState === "visible" && read(),
      POLL_INTERVAL_MS,
    );
    return () => {
      isCurrent = false;
      clearInterval(timer);
    };
  }, [api, language]);
  return problems;
}
