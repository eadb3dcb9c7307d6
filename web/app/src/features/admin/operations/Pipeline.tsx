import { cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Cog, Database, Inbox, RadioTower, Send } from "lucide-react";
import type { ReactNode } from "react";
import type { Hop, Process, Sample } from "./metrics";
import { formatBytes, formatMilliseconds, formatNumber } from "./scale";

/** The stages of the message pipeline, with their throughput and the latency of each hop. */
export function Pipeline({
  sample,
  processes,
}: {
  readonly sample: Sample | undefined;
  readonly processes: readonly Process[];
}) {
  const t = useT();
  const rate = (count: number | undefined) =>
    count === undefined || sample === undefined
      ? "–"
      : `${formatNumber(count / sample.seconds)}${t("ops.perSecond")}`;
  const perSecond = (count: number | undefined) =>
    count === undefined || sample === undefined ? 0 : count / sample.seconds;
  const withRole = (role: string) => {
    const all = processes.filter((process) => process.roles.includes(role));
    return all.length === 0
      ? undefined
      : `${all.filter((process) => process.ready).length}/${all.length}`;
  };
  return (
    <ol className="grid gap-0 wide:grid-cols-[1fr_5.75rem_1fr_2rem_1fr_5.75rem_1fr_5.75rem_1fr] wide:items-stretch">
      <Stage
        icon={<RadioTower size={18} />}
        name={t("ops.stage.gateways")}
        ready={withRole("gateway")}
      >
        <Statistic label={t("ops.accepted")} value={rate(sample?.accepted)} strong />
        <Statistic
          label={t("ops.connections")}
          value={sample ? formatNumber(sample.connections) : "–"}
        />
      </Stage>
      <Flow perSecond={perSecond(sample?.accepted)} hop="ingest_to_ack" sample={sample} />
      <Stage icon={<Inbox size={18} />} name={t("ops.stage.queue")}>
        <Statistic
          label={t("ops.queueDepth")}
          value={sample ? formatNumber(sample.queueDepth) : "–"}
          strong
        />
        <Statistic
          label={t("ops.queueAge")}
          value={sample ? formatMilliseconds(sample.queueOldestMs) : "–"}
        />
      </Stage>
      <Flow perSecond={perSecond(sample?.stored)} sample={sample} />
      <Stage icon={<Cog size={18} />} name={t("ops.stage.workers")} ready={withRole("worker")}>
        <Statistic label={t("ops.stored")} value={rate(sample?.stored)} strong />
        <Statistic
          label={t("ops.batch")}
          value={sample?.batchMean == null ? "–" : formatNumber(sample.batchMean)}
        />
      </Stage>
      <Flow perSecond={perSecond(sample?.stored)} hop="ack_to_commit" sample={sample} />
      <Stage icon={<Database size={18} />} name={t("ops.stage.database")}>
        <Statistic
          label={`${t("ops.hop.commit")} p50`}
          value={sample?.hops.commit ? formatMilliseconds(sample.hops.commit.p50) : "–"}
          strong
        />
        <Statistic
          label="p99"
          value={sample?.hops.commit ? formatMilliseconds(sample.hops.commit.p99) : "–"}
        />
      </Stage>
      <Flow perSecond={perSecond(sample?.delivered)} hop="commit_to_delivery" sample={sample} />
      <Stage icon={<Send size={18} />} name={t("ops.stage.delivery")}>
        <Statistic label={t("ops.delivered")} value={rate(sample?.delivered)} strong />
        <Statistic label={t("ops.outbox")} value={sample ? formatBytes(sample.outboxBytes) : "–"} />
      </Stage>
    </ol>
  );
}

function Stage({
  icon,
  name,
  ready,
  children,
}: {
  readonly icon: ReactNode;
  readonly name: string;
  /** The number of ready processes out of all. */
  readonly ready?: string | undefined;
  readonly children: ReactNode;
}) {
  return (
    <li className="min-w-0 rounded-xl border border-line p-3">
      <h3 className="flex flex-wrap items-center gap-x-2 text-sm font-bold">
        <span aria-hidden="true" className="text-ink-faint">
          {icon}
        </span>
        <span className="flex-1">{name}</span>
        {ready !== undefined && (
          <span className="tabular text-xs font-normal text-ink-faint">{ready}</span>
        )}
      </h3>
      <dl className="mt-3 grid grid-cols-2 gap-2 wide:grid-cols-1">{children}</dl>
    </li>
  );
}

function Statistic({
  label,
  value,
  strong = false,
}: {
  readonly label: string;
  readonly value: string;
  readonly strong?: boolean;
}) {
  return (
    <div>
      <dt className="text-xs text-ink-faint">{label}</dt>
      <dd
        className={cx(
          "tabular",
          strong ? "text-xl leading-tight font-bold" : "text-sm font-semibold",
        )}
      >
        {value}
      </dd>
    </div>
  );
}

/**
 * The connector between two stages: dashes that animate while messages flow, and the hop's
 * latencies.
 */
function Flow({
  perSecond,
  hop,
  sample,
}: {
  readonly perSecond: number;
  readonly hop?: Hop;
  readonly sample: Sample | undefined;
}) {
  const t = useT();
  const times = hop && sample?.hops[hop];
  const running = perSecond > 0;
  // A tenfold rate looks about twice as fast.
  const seconds = running ? Math.max(0.25, 1.6 / (1 + Math.log10(1 + perSecond))) : 0;
  const strokes = {
    stroke: running ? "var(--ink)" : "var(--edge)",
    strokeWidth: 2.5,
    strokeDasharray: "8 8",
    style: running ? { animation: `flow ${seconds.toFixed(2)}s linear infinite` } : undefined,
  };
  return (
    <li className="flex items-center gap-3 px-6 py-1 wide:flex-col wide:justify-center wide:gap-2 wide:px-1.5">
      <svg viewBox="0 0 8 48" aria-hidden="true" className="h-12 w-2 shrink-0 wide:hidden">
        <line x1={4} x2={4} y1={0} y2={48} {...strokes} />
      </svg>
      <svg
        viewBox="0 0 96 8"
        preserveAspectRatio="none"
        aria-hidden="true"
        className="hidden h-2 w-full wide:block rtl:-scale-x-100"
      >
        <line x1={0} x2={96} y1={4} y2={4} {...strokes} />
      </svg>
      {hop && (
        <div className="wide:text-center">
          <p className="text-xs text-ink-soft">{t(`ops.hop.${hop}`)}</p>
          <p className="tabular text-xs leading-snug text-ink-faint">
            {(["p50", "p95", "p99"] as const).map((name) => (
              <span key={name} className="me-2 inline-block whitespace-nowrap wide:me-0 wide:block">
                <span>{`${name} `}</span>
                <span className="font-semibold text-ink">
                  {times ? formatMilliseconds(times[name]) : "–"}
                </span>
              </span>
            ))}
          </p>
        </div>
      )}
    </li>
  );
}
