import { cx } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { CircleAlert, CircleCheck, CircleHelp } from "lucide-react";
import type { Process } from "./metrics";
import { formatBytes, formatNumber } from "./scale";

/** A process that has not reported for this long is shown as unresponsive. */
const SILENT_MS = 10_000;

/** A table of the cluster's processes with their roles and health. */
export function ProcessTable({
  processes,
  nowMs,
}: {
  readonly processes: readonly Process[];
  /** The current time on the server's clock. */
  readonly nowMs: number;
}) {
  const t = useT();
  const dates = useDates();
  const head = "px-3 py-2 text-start text-xs font-semibold text-ink-faint whitespace-nowrap";
  const cell = "px-3 py-2.5 whitespace-nowrap";
  const figure = cx(cell, "tabular text-end");
  return (
    <section
      // biome-ignore lint/a11y/noNoninteractiveTabindex: who has no mouse must be able to scroll it
      tabIndex={0}
      aria-label={t("ops.processes")}
      className="quiet-scroll overflow-x-auto rounded-xl border border-line"
    >
      <table className="w-full text-sm">
        <thead className="border-b border-line">
          <tr>
            <th scope="col" className={head}>
              {t("ops.process")}
            </th>
            <th scope="col" className={head}>
              {t("ops.state")}
            </th>
            <th scope="col" className={head}>
              {t("ops.roles")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.connections")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.rooms")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.partitions")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.outbox")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.cpu")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.heap")}
            </th>
            <th scope="col" className={cx(head, "text-end")}>
              {t("ops.up")}
            </th>
          </tr>
        </thead>
        <tbody className="divide-y divide-line">
          {processes.map((process) => (
            <tr key={process.id}>
              <th scope="row" className={cx(cell, "text-start font-semibold")}>
                <span translate="no">{process.id}</span>
                <span translate="no" className="block text-xs font-normal text-ink-faint">
                  {[process.host, process.version].filter(Boolean).join(" · ")}
                </span>
              </th>
              <td className={cell}>
                <State process={process} nowMs={nowMs} />
              </td>
              <td className={cell}>
                <span className="flex gap-1">
                  {process.roles.map((role) => (
                    <span
                      key={role}
                      className="rounded-full bg-wash px-2 py-0.5 text-xs text-ink-soft"
                    >
                      {role}
                    </span>
                  ))}
                </span>
              </td>
              <td className={figure}>{formatNumber(process.connections)}</td>
              <td className={figure}>{formatNumber(process.rooms)}</td>
              <td className={figure}>{formatNumber(process.partitions)}</td>
              <td className={figure}>{formatBytes(process.outboxBytes)}</td>
              <td className={figure}>
                {process.cpu === null ? "–" : `${Math.round(process.cpu * 100)} %`}
              </td>
              <td className={figure}>
                <span>{process.heapUsed === null ? "–" : formatBytes(process.heapUsed)}</span>
                {process.heapMax !== null && process.heapUsed !== null && (
                  <span className="text-ink-faint">{` / ${formatBytes(process.heapMax)}`}</span>
                )}
              </td>
              <td className={figure}>
                {process.startedAtMs === null
                  ? "–"
                  : dates.span((nowMs - process.startedAtMs) / 1000)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function State({ process, nowMs }: { readonly process: Process; readonly nowMs: number }) {
  const t = useT();
  const silentMs = process.seenAtMs === null ? 0 : nowMs - process.seenAtMs;
  if (silentMs > SILENT_MS) {
    return (
      <span className="inline-flex items-center gap-1.5 text-ink-soft">
        <CircleHelp size={16} aria-hidden="true" />
        <span>{t("ops.silent", { seconds: Math.round(silentMs / 1000) })}</span>
      </span>
    );
  }
  return process.ready ? (
    <span className="inline-flex items-center gap-1.5 text-ink-soft">
      <CircleCheck size={16} aria-hidden="true" />
      <span>{t("ops.ready")}</span>
    </span>
  ) : (
    <span className="inline-flex items-center gap-1.5 text-danger">
      <CircleAlert size={16} aria-hidden="true" />
      <span>{t("ops.notReady", { parts: process.failing.join(", ") || "?" })}</span>
    </span>
  );
}
