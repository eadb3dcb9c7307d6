import type { MessageRequest } from "@kodama/client";
import { cx } from "@kodama/ui";
import { useNow } from "@kodama/ui/browser";
import { type Dates, useDates, useT } from "@kodama/ui/i18n";
import { dueOf, isOverdue } from "./rules";

/** Formats a due day or time, such as `Fri 15 Jan 17:00`. */
export function formatDue(due: Parameters<typeof dueOf>[0], dates: Dates, now: Date) {
  const at = dueOf(due);
  return at && `${dates.shortDay(at, now)}${due.dueAt ? ` ${dates.time(at)}` : ""}`;
}

/** The due date of a request, if it has one. */
export function DueLabel({ request }: { readonly request: MessageRequest }) {
  const t = useT();
  const now = new Date(useNow(30_000));
  const when = formatDue(request, useDates(), now);
  const isLate = isOverdue(request, now);
  return (
    when && (
      <time
        dateTime={request.dueDate ?? request.dueAt}
        className={cx(
          "tabular shrink-0 text-xs whitespace-nowrap",
          isLate ? "rounded-sm bg-danger px-1.5 font-semibold text-danger-ink" : "text-ink-soft",
        )}
      >
        {t(isLate ? "request.overdue" : "request.due", { when })}
      </time>
    )
  );
}
