import { useChat } from "@kodama/chat";
import type { UsageDay, UsageStatistics } from "@kodama/client";
import { Button, SegmentedControl } from "@kodama/ui";
import { useCurrentLanguage, useDates, useFormatSize, useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { downloadCsv } from "../../../browser/csv";
import { usePolling } from "../../../requests/usePolling";
import { DailyChart } from "./DailyChart";

const PERIODS = ["7", "30", "90", "365"] as const;
const METRICS = ["activeUsers", "messages", "fileBytes", "databaseBytes"] as const;
type Metric = (typeof METRICS)[number];
const POLL_INTERVAL_MS = 5_000;

/** Active users, messages and storage by day. */
export default function UsagePage() {
  const t = useT();
  const { api } = useChat().client;
  const [period, setPeriod] = useState<(typeof PERIODS)[number]>("30");
  const usage = useLoad((signal) => api.admin.usage(Number(period), { signal }), [api, period]);
  const { value } = usage;
  usePolling(usage, value?.complete === false ? POLL_INTERVAL_MS : undefined);
  const save = (days: readonly UsageDay[]) =>
    downloadCsv("kodama-usage.csv", [
      [t("statistics.date"), ...METRICS.map((metric) => t(`statistics.${metric}`))],
      ...days.map((day) => [day.date, ...METRICS.map((metric) => String(day[metric] ?? ""))]),
    ]);
  return (
    <div className="space-y-4 pt-1">
      <div className="flex flex-wrap items-center justify-between gap-2">
        <SegmentedControl
          compact
          label={t("statistics.period")}
          value={period}
          options={PERIODS.map((days) => ({
            value: days,
            label: t("statistics.days", { count: Number(days) }),
          }))}
          onChange={setPeriod}
        />
        {value && (
          <Button kind="quiet" onClick={() => save(value.days)}>
            {t("app.saveCsv")}
          </Button>
        )}
      </div>
      {value ? <Statistics {...value} /> : <LoadStatus of={usage} />}
    </div>
  );
}

function Statistics({ days, activeUsers, complete }: UsageStatistics) {
  const t = useT();
  const dates = useDates();
  const language = useCurrentLanguage();
  const formatSize = useFormatSize();
  const isSize = (metric: Metric) => metric.endsWith("Bytes");
  const format = (metric: Metric, value: number | undefined) =>
    value === undefined ? "–" : isSize(metric) ? formatSize(value) : value.toLocaleString(language);
  const summary = {
    ...days.at(-1),
    activeUsers,
    messages: days.reduce((sum, day) => sum + day.messages, 0),
  };
  return (
    <>
      {!complete && (
        <p role="status" className="rounded-xl bg-warn-soft px-4 py-3 text-sm text-warn-ink">
          {t("statistics.incomplete")}
        </p>
      )}
      <div className="grid gap-4 wide:grid-cols-2">
        {METRICS.map((metric) => (
          <DailyChart
            key={metric}
            title={t(`statistics.${metric}`)}
            summary={{
              label: t(isSize(metric) ? "statistics.now" : "statistics.inPeriod"),
              value: summary[metric],
            }}
            points={days.map((day) => ({
              label: dates.date(new Date(`${day.date}T12:00`)),
              value: day[metric],
            }))}
            format={(value) => format(metric, value)}
          />
        ))}
      </div>
      <p className="phrases text-fine text-ink-faint">{t("statistics.hint")}</p>
      <details>
        <summary className="cursor-pointer py-2 text-sm font-semibold">
          {t("statistics.table")}
        </summary>
        <table
          aria-label={t("statistics.caption")}
          className="tabular w-full max-w-3xl text-end text-xs md:text-sm"
        >
          <thead>
            <tr className="border-b border-line">
              <th scope="col" className="text-start">
                {t("statistics.date")}
              </th>
              {METRICS.map((metric) => (
                <th key={metric} scope="col" className="py-1.5 ps-2">
                  {t(`statistics.${metric}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody className="divide-y divide-line">
            {[...days].reverse().map((day) => (
              <tr key={day.date}>
                <th scope="row" className="py-1.5 text-start font-normal whitespace-nowrap">
                  {day.date}
                </th>
                {METRICS.map((metric) => (
                  <td key={metric}>{format(metric, day[metric])}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </>
  );
}
