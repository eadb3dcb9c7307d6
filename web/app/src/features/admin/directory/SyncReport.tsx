import type { LdapSyncReport } from "@kodama/client";
import { useDates, useT } from "@kodama/ui/i18n";

/** The result of an LDAP sync or dry run. The server writes the details in English. */
export function SyncReport({
  title,
  report,
}: {
  readonly title: string;
  readonly report: LdapSyncReport;
}) {
  const t = useT();
  const dates = useDates();
  const { state, error, changes, problems, problemsCount } = report;
  return (
    <section aria-label={title} className="space-y-2 py-3 text-sm">
      <div className="flex flex-wrap items-baseline gap-x-3">
        <h3 className="font-bold">{title}</h3>
        <span className={state === "done" ? "text-ink-soft" : "font-semibold text-danger"}>
          {t(`ldap.state.${state}`)}
        </span>
        <time dateTime={report.finishedAt} className="text-fine text-ink-faint">
          {dates.dateTime(new Date(report.finishedAt))}
        </time>
      </div>
      {state === "stopped" && (
        <p className="phrases rounded-lg bg-warn-soft px-3 py-2 text-warn-ink">
          {t("ldap.stopped")}
        </p>
      )}
      {error && (
        <p lang="en" className="wrap-anywhere text-ink-soft">
          {error}
        </p>
      )}
      {state !== "failed" && (
        <div>
          <p>{t("ldap.users", report.users)}</p>
          <p>{t("ldap.groups", report.groups)}</p>
        </div>
      )}
      {changes.length > 0 && (
        <details>
          <summary className={SUMMARY}>{t("ldap.changes")}</summary>
          <ul lang="en" className="space-y-1 wrap-anywhere text-ink-soft">
            {[...new Set(changes)].map((change) => (
              <li key={change}>{change}</li>
            ))}
          </ul>
        </details>
      )}
      {problemsCount > 0 && (
        <details>
          <summary className={SUMMARY}>{t("ldap.problems", { count: problemsCount })}</summary>
          <ul className="space-y-2 wrap-anywhere">
            {problems.map(({ dn, detail }) => (
              <li key={`${dn} ${detail}`}>
                <p translate="no" className="font-mono text-fine">
                  {dn}
                </p>
                <p lang="en" className="text-ink-soft">
                  {detail}
                </p>
              </li>
            ))}
          </ul>
          {problemsCount > problems.length && (
            <p className="mt-2 text-ink-faint">
              {t("ldap.problems.more", { count: problemsCount - problems.length })}
            </p>
          )}
        </details>
      )}
    </section>
  );
}

const SUMMARY = "cursor-pointer py-1 font-semibold max-md:py-2.5";
