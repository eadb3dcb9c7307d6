import { cx } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Check, TriangleAlert, X } from "lucide-react";
import type { ReactNode } from "react";

const OUTCOMES = {
  passed: [Check, "check.passed", "text-accent-text"],
  warning: [TriangleAlert, "check.warning", "text-warn-ink"],
  failed: [X, "check.failed", "text-danger"],
} as const;

/** A list item with one result of a connection test. */
export function CheckResult({
  outcome,
  title,
  children,
}: {
  readonly outcome: keyof typeof OUTCOMES;
  readonly title: string;
  readonly children: ReactNode;
}) {
  const t = useT();
  const [Icon, label, color] = OUTCOMES[outcome];
  return (
    <li className="flex gap-2">
      <Icon size={17} role="img" aria-label={t(label)} className={cx("mt-0.5 shrink-0", color)} />
      <div className="min-w-0 wrap-anywhere text-ink-soft">
        <p className="font-semibold text-ink">{title}</p>
        {children}
      </div>
    </li>
  );
}
