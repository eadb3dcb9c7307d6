import type { PointerEvent } from "react";
import { useState } from "react";
import { niceCeiling } from "../operations/scale";

export interface Point {
  readonly label: string;
  readonly value: number | undefined;
}

/** A bar for each day. The caption shows the summary, or the day under the pointer. */
export function DailyChart({
  title,
  summary,
  points,
  format,
}: {
  readonly title: string;
  readonly summary: Point;
  readonly points: readonly Point[];
  readonly format: (value: number | undefined) => string;
}) {
  const [hovered, setHovered] = useState(-1);
  const top = niceCeiling(Math.max(...points.map(({ value = 0 }) => value)));
  const shown = points[hovered] ?? summary;
  const hover = (event: PointerEvent<SVGSVGElement>) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    setHovered(Math.floor(((event.clientX - left) / width) * points.length));
  };
  return (
    <figure aria-label={title} className="min-w-0 rounded-xl border border-line p-4">
      <figcaption>
        <h3 className="text-sm font-bold">{title}</h3>
        <p className="flex items-baseline gap-2">
          <span className="tabular text-xl font-bold">{format(shown.value)}</span>
          <span className="text-fine text-ink-faint">{shown.label}</span>
        </p>
      </figcaption>
      <div aria-hidden="true" dir="ltr" className="tabular text-xs text-ink-faint">
        <p className="text-end">
          <bdi>{format(top)}</bdi>
        </p>
        <svg
          viewBox={`0 0 ${points.length} 1`}
          preserveAspectRatio="none"
          aria-hidden="true"
          onPointerDown={hover}
          onPointerMove={hover}
          onPointerLeave={() => setHovered(-1)}
          className="block h-32 w-full touch-pan-y border-y border-line"
        >
          {points.map(({ label, value = 0 }, index) => (
            <rect
              key={label}
              x={index + 0.1}
              y={1 - value / top}
              width={0.8}
              height={value / top}
              fill={index === hovered ? "var(--ink)" : "var(--series-1)"}
            />
          ))}
        </svg>
        <p className="mt-1 flex justify-between">
          <span dir="auto">{points[0]?.label}</span>
          <span dir="auto">{points.at(-1)?.label}</span>
        </p>
      </div>
    </figure>
  );
}
