import { useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { useId } from "react";
import { type ChangeView, COLUMNS, FILTERS, sortingOf, type UserView } from "./userView";

const NAMES = Object.keys(FILTERS) as (keyof typeof FILTERS)[];

/** The filters of the user table, and its order if the column headers are hidden. */
export function UserFilters({
  view,
  onChange,
}: {
  readonly view: UserView;
  readonly onChange: ChangeView;
}) {
  const t = useT();
  const isWide = useWidth() === "wide";
  return (
    <div className="mt-3 grid grid-cols-3 gap-2 wide:max-w-4xl wide:grid-cols-5">
      {NAMES.map((name) => (
        <Choice
          key={name}
          label={t(`userColumn.${name}`)}
          value={view[name] ?? ""}
          options={[
            ["", t("userValue.all")],
            ...FILTERS[name].map((value) => [value, t(`userValue.${value}`)] as const),
          ]}
          onChange={(value) => onChange({ [name]: value })}
        />
      ))}
      {!isWide && (
        <Choice
          label={t("adminRooms.sort")}
          value={sortingOf(view).sort}
          options={COLUMNS.map((column) => [column, t(`userColumn.${column}`)])}
          onChange={(sort) => onChange({ sort, order: "" })}
        />
      )}
    </div>
  );
}

function Choice({
  label,
  value,
  options,
  onChange,
}: {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly onChange: (value: string) => void;
}) {
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="block truncate text-fine text-ink-soft">
        {label}
      </label>
      <select
        id={id}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        className="h-10 w-full rounded-lg border border-edge bg-raise px-2 md:h-9"
      >
        {options.map(([key, text]) => (
          <option key={key} value={key}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}
