import type { HealthProblem } from "@kodama/client";
import { cx } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { CircleAlert, TriangleAlert } from "lucide-react";
import { createContext } from "react";

/** The problems that the Administration area polls. Null until they are loaded. */
export const HealthProblemsContext = createContext<readonly HealthProblem[] | null>(null);

/** The problems that health checks found, each with its remedy. Empty if there are none. */
export function HealthProblems({
  problems,
}: {
  readonly problems: readonly HealthProblem[] | null;
}) {
  const t = useT();
  return problems?.length ? (
    <section aria-label={t("ops.problems")} className="mb-4 space-y-2">
      {problems.map((problem) => (
        <Problem key={`${problem.processId} ${problem.code}`} problem={problem} />
      ))}
    </section>
  ) : null;
}

function Problem({ problem }: { readonly problem: HealthProblem }) {
  const t = useT();
  const dates = useDates();
  const since = new Date(problem.since);
  const isCritical = problem.severity === "critical";
  const Icon = isCritical ? CircleAlert : TriangleAlert;
  return (
    <div
      className={cx(
        "flex gap-3 rounded-xl px-4 py-3",
        isCritical ? "bg-danger-soft text-danger" : "bg-warn-soft text-warn-ink",
      )}
    >
      <Icon size={18} aria-hidden="true" className="mt-0.5 shrink-0" />
      <div className="min-w-0 space-y-1 text-fine wrap-anywhere">
        <p className="text-sm font-bold">{problem.summary}</p>
        {problem.detail && <p>{problem.detail}</p>}
        <p>{withCode(problem.remedy)}</p>
        {problem.cause && (
          <p lang="en" className="font-mono text-xs">
            {problem.cause}
          </p>
        )}
        <p className="text-xs">
          {t("ops.problems.since", {
            process: problem.processId,
            time: `${dates.date(since)} ${dates.time(since)}`,
          })}
        </p>
      </div>
    </div>
  );
}

function withCode(text: string) {
  return Array.from(text.matchAll(/`([^`]+)`|[^`]+/g), (match) =>
    match[1] === undefined ? (
      <span key={match.index}>{match[0]}</span>
    ) : (
      <code key={match.index}>{match[1]}</code>
    ),
  );
}
