import { useChatState } from "@kodama/chat";
import { cx } from "@kodama/ui";
import { type Translate, useDates, useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { isCommitted, isComplete, SUGGESTED_FILTERS, withFilter } from "./filters";
import { type QueryTerm, withoutTerm } from "./queryParser";

const CHIP =
  "inline-flex min-h-9 max-w-full shrink-0 items-center gap-1 rounded-full border px-3 text-fine md:min-h-6.5 md:px-2 md:text-xs";

/**
 * Chips for the active filters, which can be removed, and for further filters to add. Both edit the
 * query text.
 */
export function FilterChips({
  text,
  parts,
  onWrite,
}: {
  readonly text: string;
  readonly parts: readonly QueryTerm[];
  readonly onWrite: (text: string) => void;
}) {
  const t = useT();
  const say = useFilterLabel(t);
  const used = parts.filter((part) => isCommitted(part, text));
  const has = (filter: string, value?: string) =>
    used.some(
      (part) =>
        part.filter === filter && (value === undefined || part.value.toLowerCase() === value),
    );
  return (
    // biome-ignore lint/a11y/useSemanticElements: no form is filled in here
    <div
      role="group"
      aria-label={t("search.filters")}
      className="quiet-scroll -mx-4 flex gap-1.5 overflow-x-auto px-4 py-1.5 md:flex-wrap md:gap-1"
    >
      {used.map((part) => (
        <button
          key={part.from}
          type="button"
          aria-pressed="true"
          title={text.slice(part.from, part.to)}
          onClick={() => onWrite(withoutTerm(text, part.from, part.to))}
          className={cx(CHIP, "border-ink bg-press font-semibold")}
        >
          <span className="truncate">{say(part)}</span>
          <X size={14} aria-hidden="true" className="shrink-0" />
        </button>
      ))}
      {SUGGESTED_FILTERS.filter(({ filter, value }) => !has(filter, value)).map(
        ({ filter, value, label }) => (
          <button
            key={label}
            type="button"
            aria-pressed={value === undefined ? undefined : "false"}
            title={`${filter}:${value ?? ""}`}
            onClick={() => onWrite(withFilter(text, filter, value))}
            className={cx(CHIP, "border-line-strong text-ink-soft hover:bg-wash hover:text-ink")}
          >
            {t(label)}
          </button>
        ),
      )}
    </div>
  );
}

/** Returns a function that describes a filter in words. */
function useFilterLabel(t: Translate): (part: QueryTerm) => string {
  const users = useChatState((state) => state.users);
  const dates = useDates();
  const meaning = ({ filter, value }: QueryTerm): string => {
    switch (filter) {
      case "from": {
        const username = value.replace(/^@/, "").toLowerCase();
        const known = [...users.values()].find((user) => user.username.toLowerCase() === username);
        // The server also prefers a user who is named "me".
        return value.toLowerCase() === "me" && !known
          ? t("search.kind.me")
          : t("search.is.from", { name: known?.displayName ?? value });
      }
      case "in":
        return t("search.is.in", { room: value });
      case "after":
      case "before": {
        const [year, month, day] = value.split(/\D/).map(Number);
        const date = new Date(year ?? 0, (month ?? 1) - 1, day ?? 1);
        const text = isComplete({ filter, value } as QueryTerm) ? dates.date(date) : value;
        return t(`search.is.${filter}`, { date: text });
      }
      case "has":
      case "is":
        return t(`search.kind.${value.toLowerCase() as "file"}`);
      default:
        return value;
    }
  };
  return (part) => (part.not ? t("search.is.not", { filter: meaning(part) }) : meaning(part));
}
