import type { AuditRange } from "@kodama/client";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { nameComparator } from "@kodama/ui/text";
import { type ReactNode, useId } from "react";
import { ACTIONS } from "./actions";

/** The filter of the audit log. */
export interface AuditQuery {
  /** A username or email address, as typed. */
  readonly user: string;
  readonly action: string;
  /** Dates in the format of a date input, such as `2026-12-24`. Empty if unset. */
  readonly from: string;
  readonly to: string;
}

/** The value of `action` that hides successful sign-ins and sign-outs, the most frequent entries. */
const NO_SIGN_INS = "-";

export const DEFAULT_QUERY: AuditQuery = { user: "", action: NO_SIGN_INS, from: "", to: "" };

const BOX = "h-11 w-full rounded-lg border border-edge bg-raise px-2.5 text-base md:h-9 md:text-sm";

/** Returns the start of a local day, or of a day `after` days later. */
function startOfDay(day: string, after = 0): string | undefined {
  if (day === "") {
    return undefined;
  }
  const [year = 0, month = 1, date = 1] = day.split("-").map(Number);
  return new Date(year, month - 1, date + after).toISOString();
}

/** Converts the filter to a server query. Both dates are inclusive. */
export function rangeOf({ action, from, to }: AuditQuery, userId?: string): AuditRange {
  return {
    userId,
    ...(action === NO_SIGN_INS
      ? { exclude: ["signed_in", "signed_out"] }
      : { action: action || undefined }),
    since: startOfDay(from),
    until: startOfDay(to, 1),
  };
}

export function AuditFilter({
  filter,
  onChange,
}: {
  readonly filter: AuditQuery;
  readonly onChange: (filter: AuditQuery) => void;
}) {
  const t = useT();
  const compare = nameComparator(useLanguage((state) => state.language));
  const change = (some: Partial<AuditQuery>) => onChange({ ...filter, ...some });
  return (
    <div className="grid grid-cols-2 gap-3 pb-3 md:grid-cols-4">
      <Labelled label={t("audit.person")}>
        {(id) => (
          <input
            id={id}
            type="search"
            autoComplete="off"
            value={filter.user}
            onChange={(event) => change({ user: event.target.value })}
            className={BOX}
          />
        )}
      </Labelled>
      <Labelled label={t("audit.action")}>
        {(id) => (
          <select
            id={id}
            value={filter.action}
            onChange={(event) => change({ action: event.target.value })}
            className={BOX}
          >
            <option value={NO_SIGN_INS}>{t("audit.anyButSignIns")}</option>
            <option value="">{t("audit.any")}</option>
            {[...ACTIONS]
              .sort((a, b) => compare(t(`audit.${a}`), t(`audit.${b}`)))
              .map((item) => (
                <option key={item} value={item}>
                  {t(`audit.${item}`)}
                </option>
              ))}
          </select>
        )}
      </Labelled>
      {(["from", "to"] as const).map((end) => (
        <Labelled key={end} label={t(`audit.${end}`)}>
          {(id) => (
            <input
              id={id}
              type="date"
              value={filter[end]}
              onChange={(event) => change({ [end]: event.target.value })}
              className={BOX}
            />
          )}
        </Labelled>
      ))}
    </div>
  );
}

function Labelled({
  label,
  children,
}: {
  readonly label: string;
  readonly children: (id: string) => ReactNode;
}) {
  const id = useId();
  return (
    <div className="min-w-0">
      <label htmlFor={id} className="mb-1 block text-fine text-ink-soft">
        {label}
      </label>
      {children(id)}
    </div>
  );
}
