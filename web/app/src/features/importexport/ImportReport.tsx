import type { Import, ImportCounts } from "@kodama/client";
import { ErrorNotice } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";

const KINDS = ["people", "guests", "rooms", "messages", "files", "emoji"] as const;
const OUTCOMES = ["read", "imported", "thereAlready", "leftOut", "failed"] as const;

/** The progress, the failure or the counts of an import or its dry run. */
export function ImportReport({
  run,
  isPreview,
}: {
  readonly run: Import;
  readonly isPreview: boolean;
}) {
  const t = useT();
  const { counted = {}, named = [], notes = [] } = run.report;
  if (run.state !== "done") {
    return (
      <div className="mt-3 text-sm wrap-anywhere">
        {run.state === "failed" ? (
          <ErrorNotice>{run.told}</ErrorNotice>
        ) : (
          <p role="status">{`${t("import.running")} ${run.told}`}</p>
        )}
      </div>
    );
  }
  const hasFailures = Object.values(counted).some(({ failed }) => failed > 0);
  const skipped = named.slice(notes.length);
  return (
    <div role="status" className="mt-4">
      <p className="phrases text-sm font-semibold">
        {t(isPreview ? "import.trial" : hasFailures ? "import.incomplete" : "import.done")}
      </p>
      <div className="quiet-scroll mt-2 overflow-x-auto">
        <table className="tabular text-sm">
          <thead>
            <tr>
              <td />
              {OUTCOMES.map((end) => (
                <th key={end} scope="col" className="px-2 py-1 text-end font-normal text-ink-faint">
                  {t(`import.${end}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {KINDS.filter((kind) => kind !== "guests" || counted[kind]?.read).map((kind) => (
              <Row key={kind} label={t(`import.${kind}`)} counted={counted[kind]} />
            ))}
          </tbody>
        </table>
      </div>
      <Lines title={t("import.notes")} lines={notes} open />
      <Lines title={t("import.named")} lines={skipped} open={hasFailures} />
    </div>
  );
}

function Row({
  label,
  counted,
}: {
  readonly label: string;
  readonly counted?: ImportCounts | undefined;
}) {
  const language = useCurrentLanguage();
  return (
    <tr>
      <th scope="row" className="py-1 pe-3 text-start font-normal">
        {label}
      </th>
      {OUTCOMES.map((end) => (
        <td key={end} className="px-2 py-1 text-end">
          {(counted?.[end] ?? 0).toLocaleString(language)}
        </td>
      ))}
    </tr>
  );
}

/** A collapsible list of the server's or the export's text. */
export function Lines({
  title,
  lines,
  open = false,
}: {
  readonly title: string;
  readonly lines: readonly string[];
  readonly open?: boolean;
}) {
  return (
    lines.length > 0 && (
      <details open={open} className="mt-3 text-fine">
        <summary>{title}</summary>
        <ul translate="no" className="mt-1 wrap-anywhere text-ink-soft">
          {[...new Set(lines)].map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </details>
    )
  );
}
