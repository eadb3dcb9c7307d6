import { useChat } from "@kodama/chat";
import { cx, Empty, SegmentedControl, Spinner } from "@kodama/ui";
import { useNow } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { ChartNoAxesCombined, ShieldX } from "lucide-react";
import { type ReactNode, use, useState } from "react";
import { HealthProblemsContext } from "./HealthProblems";
import { LineChart, type Series } from "./LineChart";
import { MaintenanceCards } from "./MaintenanceCards";
import { currentSample, HOPS, type Sample } from "./metrics";
import { Pipeline } from "./Pipeline";
import { ProcessTable } from "./ProcessTable";
import { formatMilliseconds, formatNumber } from "./scale";

import { type MetricsState, useMetrics } from "./useMetrics";

/** After this long without a response, the page shows the age of its data. */
const STALE_MS = 7_000;

/** The time ranges of the charts, in minutes. */
const MINUTES = { "3": 3, "15": 15 } as const;
type Minutes = keyof typeof MINUTES;
/** Includes samples just outside the range, so that lines start at the left edge. */
const LEFT_MARGIN_MS = 5_000;

/** The administrators' operations dashboard: the live message pipeline and its last 15 minutes. */
export default function OperationsPage() {
  const watched = useMetrics(useChat().client);
  const now = useNow(1_000);
  return (
    <div className="relative">
      <Freshness watched={watched} now={now} />
      <Content watched={watched} nowMs={now + watched.skewMs} />
    </div>
  );
}

function Freshness({ watched, now }: { readonly watched: MetricsState; readonly now: number }) {
  const t = useT();
  if (watched.status !== "watching" || watched.receivedAtMs === null) {
    return null;
  }
  const age = now - watched.receivedAtMs;
  const stale = age > STALE_MS;
  return (
    <p
      className={cx(
        "absolute top-0 inset-e-0 inline-flex items-center gap-2 rounded-full px-3 py-1 text-xs",
        stale ? "bg-warn-soft text-warn-ink" : "text-ink-soft",
      )}
    >
      {!stale && (
        <span aria-hidden="true" className="size-2 animate-pulse rounded-full bg-online" />
      )}
      <span>{stale ? t("ops.stale", { seconds: Math.round(age / 1000) }) : t("ops.live")}</span>
    </p>
  );
}

interface ContentProps {
  readonly watched: MetricsState;
  readonly nowMs: number;
}

function Content({ watched, nowMs }: ContentProps) {
  const t = useT();
  switch (watched.status) {
    case "forbidden":
      return <Empty icon={<ShieldX size={22} aria-hidden="true" />} title={t("ops.forbidden")} />;
    case "absent":
      return (
        <Empty
          icon={<ChartNoAxesCombined size={22} aria-hidden="true" />}
          title={t("ops.absent")}
        />
      );
    case "waiting":
      return (
        <div className="flex justify-center p-16">
          <Spinner label={t("ops.waiting")} />
        </div>
      );
    case "watching":
      return <Numbers watched={watched} nowMs={nowMs} />;
  }
}

function Numbers({ watched, nowMs }: ContentProps) {
  const t = useT();
  const { processes } = watched;
  const problems = use(HealthProblemsContext);
  const [chosen, choose] = useState<Minutes>("15");
  const minutes = MINUTES[chosen];
  const from = nowMs - minutes * 60_000 - LEFT_MARGIN_MS;
  const samples = watched.samples.filter((sample) => sample.atMs > from);
  const reasons = topReasons(samples);
  const flow: readonly Series[] = [
    { label: t("ops.accepted"), value: (sample) => sample.accepted / sample.seconds },
    { label: t("ops.stored"), value: (sample) => sample.stored / sample.seconds },
    { label: t("ops.delivered"), value: (sample) => sample.delivered / sample.seconds },
  ];
  const queue: readonly Series[] = [
    { label: t("ops.windowDepth"), value: (sample) => sample.windowDepth },
    { label: t("ops.queueDepth"), value: (sample) => sample.queueDepth },
  ];
  const chart = { samples, nowMs, minutes };
  return (
    <div className="space-y-7">
      <Section title={t("ops.upkeep")}>
        <MaintenanceCards
          processes={processes}
          problems={problems}
          nowMs={nowMs}
          files={watched.files}
        />
      </Section>
      <Section title={t("ops.subtitle")}>
        <Pipeline sample={currentSample(watched.samples)} processes={processes} />
      </Section>
      <Section
        title={t("ops.window", { count: minutes })}
        aside={
          <SegmentedControl<Minutes>
            compact
            label={t("ops.window.choose")}
            value={chosen}
            options={(["3", "15"] as const).map((value) => ({
              value,
              label: t("ops.window.minutes", { count: MINUTES[value] }),
            }))}
            onChange={choose}
          />
        }
      >
        <div className="grid gap-3 md:grid-cols-2 md:gap-4 2xl:grid-cols-3">
          <LineChart {...chart} title={t("ops.chart.flow")} series={flow} format={formatNumber} />
          {HOPS.map((hop) => (
            <LineChart
              key={hop}
              {...chart}
              title={t("ops.chart.latency", { hop: t(`ops.hop.${hop}`) })}
              series={(["p50", "p95", "p99"] as const).map((name) => ({
                label: name,
                value: (sample) => sample.hops[hop]?.[name] ?? null,
              }))}
              format={formatMilliseconds}
            />
          ))}
          <LineChart {...chart} title={t("ops.chart.queue")} series={queue} format={formatNumber} />
          <LineChart
            {...chart}
            title={t("ops.queueAge")}
            series={[{ label: t("ops.queueAge"), value: (sample) => sample.queueOldestMs }]}
            format={formatMilliseconds}
          />
          <LineChart
            {...chart}
            title={t("ops.chart.batches")}
            series={[
              { label: t("ops.frame"), value: (sample) => sample.frameMean },
              { label: t("ops.batch"), value: (sample) => sample.batchMean },
            ]}
            format={formatNumber}
          />
          <LineChart
            {...chart}
            title={t("ops.chart.connections")}
            series={[{ label: t("ops.connections"), value: (sample) => sample.connections }]}
            format={formatNumber}
          />
          <LineChart
            {...chart}
            title={t("ops.chart.refusals")}
            series={
              reasons.length === 0
                ? [{ label: t("ops.refused.none"), value: () => 0 }]
                : reasons.map((reason) => ({
                    label: reason,
                    value: (sample) => (sample.refused[reason] ?? 0) / sample.seconds,
                  }))
            }
            format={formatNumber}
          />
        </div>
        <Totals samples={samples} />
      </Section>
      <Section title={t("ops.processes")}>
        <ProcessTable processes={processes} nowMs={nowMs} />
      </Section>
    </div>
  );
}

/** Totals over the time range for events that should be rare. */
function Totals({ samples }: { readonly samples: readonly Sample[] }) {
  const t = useT();
  const sum = (value: (sample: Sample) => number) =>
    samples.reduce((total, sample) => total + value(sample), 0);
  const totals = [
    [t("ops.duplicates"), sum((sample) => sample.duplicate)],
    [t("ops.parked"), sum((sample) => sample.parked)],
    [t("ops.slowCloses"), sum((sample) => sample.slowCloses)],
    [
      t("ops.refused"),
      sum((sample) => Object.values(sample.refused).reduce((total, count) => total + count, 0)),
    ],
  ] as const;
  return (
    <dl className="mt-4 grid grid-cols-2 gap-3 md:grid-cols-4 md:gap-4">
      {totals.map(([label, count]) => (
        <div key={label} className="rounded-xl border border-line px-4 py-3">
          <dt className="text-xs text-ink-faint">{label}</dt>
          <dd className="tabular text-lg font-bold">{formatNumber(count)}</dd>
        </div>
      ))}
    </dl>
  );
}

function Section({
  title,
  aside,
  children,
}: {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <section>
      <div className="mb-3 flex items-center justify-between gap-4">
        <h2 className="text-sm font-bold">{title}</h2>
        {aside}
      </div>
      {children}
    </section>
  );
}

/** Returns the four most frequent rejection reasons in the time range. */
function topReasons(samples: readonly Sample[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const sample of samples) {
    for (const [reason, count] of Object.entries(sample.refused)) {
      if (count > 0) {
        counts.set(reason, (counts.get(reason) ?? 0) + count);
      }
    }
  }
  return [...counts]
    .sort(([, a], [, b]) => b - a)
    .slice(0, 4)
    .map(([reason]) => reason)
    .sort();
}
