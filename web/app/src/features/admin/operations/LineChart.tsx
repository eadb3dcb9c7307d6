import { useDates, useT } from "@kodama/ui/i18n";
import { type PointerEvent, useId, useState } from "react";
import type { Sample } from "./metrics";
import { niceCeiling } from "./scale";

export interface Series {
  readonly label: string;
  /** Returns null if the sample has no value. */
  readonly value: (sample: Sample) => number | null;
}

/**
 * The stroke colours by series index. They are fixed so that a colour means the same in every
 * chart.
 */
const COLORS = ["var(--series-1)", "var(--series-2)", "var(--series-3)", "var(--series-4)"];
const WIDTH = 600;
const HEIGHT = 150;
const GRID_LINES = [0, 0.5, 1];
/** Samples further apart than this leave a gap in the line. */
const GAP_MS = 15_000;

/** A time series chart with up to four lines. The right edge is the current time. */
export function LineChart({
  title,
  samples,
  series,
  format,
  nowMs,
  minutes,
}: {
  readonly title: string;
  readonly samples: readonly Sample[];
  readonly series: readonly Series[];
  readonly format: (value: number) => string;
  /** The current time on the server's clock. */
  readonly nowMs: number;
  /** The time span. A multiple of three gives round tick labels. */
  readonly minutes: number;
}) {
  const t = useT();
  const dates = useDates();
  const id = useId();
  const [hovered, setHovered] = useState<Sample | null>(null);
  const values = series.map((line) => samples.map(line.value));
  const top = niceCeiling(Math.max(0, ...values.flat().filter((value) => value !== null)));
  const windowMs = minutes * 60_000;
  const x = (atMs: number) => WIDTH * (1 - (nowMs - atMs) / windowMs);
  const y = (value: number) => HEIGHT - (value / top) * (HEIGHT - 4);
  const shown = hovered ?? samples.at(-1);

  const onPointerMove = (event: PointerEvent<SVGSVGElement>) => {
    const box = event.currentTarget.getBoundingClientRect();
    const atMs = nowMs - windowMs * (1 - (event.clientX - box.left) / box.width);
    setHovered(nearest(samples, atMs));
  };

  return (
    <figure aria-labelledby={id} className="min-w-0 rounded-xl border border-line p-4">
      <figcaption className="mb-3 flex flex-wrap items-baseline justify-between gap-x-4 gap-y-1">
        <span id={id} className="text-sm font-bold">
          {title}
        </span>
        <span className="tabular text-xs text-ink-faint">
          {hovered ? dates.time(new Date(hovered.atMs)) : t("ops.now")}
        </span>
      </figcaption>
      <div dir="ltr" className="relative">
        <span className="tabular absolute -top-1.5 inset-s-0 rounded bg-surface/80 pe-1 text-xs text-ink-faint">
          {format(top)}
        </span>
        <svg
          viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
          preserveAspectRatio="none"
          aria-hidden="true"
          onPointerMove={onPointerMove}
          onPointerLeave={() => setHovered(null)}
          className="block h-36 w-full touch-pan-y overflow-hidden"
        >
          {GRID_LINES.map((part) => (
            <line
              key={part}
              x1={0}
              x2={WIDTH}
              y1={y(top * part)}
              y2={y(top * part)}
              stroke="var(--line)"
              vectorEffect="non-scaling-stroke"
            />
          ))}
          {series.map((line, i) => {
            const drawn = runs(samples, values[i] ?? [], x, y);
            const stroke = {
              fill: "none",
              stroke: COLORS[i],
              strokeLinejoin: "round",
              strokeLinecap: "round",
              vectorEffect: "non-scaling-stroke",
            } as const;
            return (
              <g key={line.label}>
                {i === 0 && <path d={areaPath(drawn)} fill={COLORS[i]} opacity={0.12} />}
                <path d={linePath(drawn)} {...stroke} strokeWidth={1.75} />
                <path d={dotPath(drawn)} {...stroke} strokeWidth={5} />
              </g>
            );
          })}
          {hovered && (
            <line
              x1={x(hovered.atMs)}
              x2={x(hovered.atMs)}
              y1={0}
              y2={HEIGHT}
              stroke="var(--edge)"
              vectorEffect="non-scaling-stroke"
            />
          )}
        </svg>
        {samples.length === 0 && (
          <p className="absolute inset-0 flex items-center justify-center text-sm text-ink-faint">
            {t("ops.noData")}
          </p>
        )}
      </div>
      <div
        aria-hidden="true"
        dir="ltr"
        className="tabular mt-1 flex justify-between text-xs text-ink-faint"
      >
        {[minutes, (minutes / 3) * 2, minutes / 3].map((count) => (
          <span key={count} dir="auto">
            {t("ops.minutesAgo", { count })}
          </span>
        ))}
        <span>{t("ops.now")}</span>
      </div>
      <dl className="mt-2.5 flex flex-wrap gap-x-5 gap-y-1 text-xs">
        {series.map((line, i) => {
          const value = shown ? line.value(shown) : null;
          return (
            <div key={line.label} className="flex items-center gap-1.5">
              <dt className="flex items-center gap-1.5 text-ink-soft">
                <svg viewBox="0 0 14 4" aria-hidden="true" className="h-1 w-3.5">
                  <rect width="14" height="4" rx="2" fill={COLORS[i]} />
                </svg>
                <span>{line.label}</span>
              </dt>
              <dd className="tabular min-w-10 font-semibold">
                {value === null ? "–" : format(value)}
              </dd>
            </div>
          );
        })}
      </dl>
    </figure>
  );
}

/** Splits the samples into contiguous runs of SVG points. A missing value or a gap ends a run. */
export function runs(
  samples: readonly Sample[],
  values: readonly (number | null)[],
  x: (atMs: number) => number,
  y: (value: number) => number,
): readonly (readonly string[])[] {
  const found: string[][] = [];
  let previous = Number.NEGATIVE_INFINITY;
  samples.forEach((sample, i) => {
    const value = values[i] ?? null;
    if (value === null) {
      previous = Number.NEGATIVE_INFINITY;
      return;
    }
    const index = `${x(sample.atMs).toFixed(1)} ${y(value).toFixed(1)}`;
    if (sample.atMs - previous <= GAP_MS) {
      found.at(-1)?.push(index);
    } else {
      found.push([index]);
    }
    previous = sample.atMs;
  });
  return found;
}

type Runs = ReturnType<typeof runs>;

/** Returns the path of a line through each run. */
function linePath(drawn: Runs): string {
  return drawn.map((indexes) => (indexes.length > 1 ? `M${indexes.join("L")}` : "")).join("");
}

/** Returns a dot (a zero-length line) for each isolated point. An idle server has only those. */
function dotPath(drawn: Runs): string {
  return drawn.map((indexes) => (indexes.length > 1 ? "" : `M${indexes[0]}h0`)).join("");
}

/** Returns the path of the area under each run. */
function areaPath(drawn: Runs): string {
  return drawn
    .map((indexes) => `M${indexes[0]?.split(" ")[0]} ${HEIGHT}L${indexes.join("L")}V${HEIGHT}Z`)
    .join("");
}

function nearest(samples: readonly Sample[], atMs: number): Sample | null {
  let best: Sample | null = null;
  for (const sample of samples) {
    if (best === null || Math.abs(sample.atMs - atMs) < Math.abs(best.atMs - atMs)) {
      best = sample;
    }
  }
  return best;
}
