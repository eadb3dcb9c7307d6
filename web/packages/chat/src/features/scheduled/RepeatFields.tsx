import type { RepeatRule } from "@kodama/client";
import { Field, WeekdayPicker } from "@kodama/ui";
import { deviceTimeZone, useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { useId } from "react";
import { weekdayName, weekName } from "./describeRule";

type Kind = RepeatRule["kind"];

const KINDS = [
  "working_days",
  "weekly",
  "monthly_date",
  "monthly_weekday",
  "last_working_day",
] as const;
const ON_DAY_OFF = ["skip", "previous", "send"] as const;

const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);

/** Returns a rule of a kind with today's day, and the time of the previous rule. */
export function newRule(kind: Kind, previous?: RepeatRule): RepeatRule {
  const today = new Date();
  const base = {
    kind,
    time: previous?.time ?? "09:00",
    timeZone: previous?.timeZone ?? deviceTimeZone(),
  };
  const days = [today.getDay() || 7];
  switch (kind) {
    case "weekly":
      return { ...base, days };
    case "monthly_date":
      return { ...base, dayOfMonth: today.getDate() };
    case "monthly_weekday":
      return { ...base, days, weekOfMonth: 1 };
    default:
      return base;
  }
}

/** The fields of a repeat rule. Without a rule, it shows only the choice of a kind. */
export function RepeatFields({
  rule,
  onChange,
}: {
  readonly rule: RepeatRule | undefined;
  readonly onChange: (rule: RepeatRule) => void;
}) {
  const t = useT();
  return (
    <div className="grid grid-cols-2 gap-3">
      <div className="col-span-2">
        <Select
          label={t("repeat.open")}
          value={rule?.kind}
          options={KINDS}
          name={(kind) => t(`repeat.kind.${kind}`)}
          onChange={(kind) => onChange(newRule(kind, rule))}
        />
      </div>
      {rule && <Details rule={rule} change={(part) => onChange({ ...rule, ...part })} />}
    </div>
  );
}

function Details({
  rule,
  change,
}: {
  readonly rule: RepeatRule;
  readonly change: (part: Partial<RepeatRule>) => void;
}) {
  const t = useT();
  const language = useCurrentLanguage();
  const { kind, days = [], intervalWeeks = 1, timeZone } = rule;
  return (
    <>
      {kind === "weekly" && (
        <>
          <div className="col-span-2">
            <WeekdayPicker
              label={t("repeat.weekday")}
              days={days}
              onChange={(days) => change({ days })}
            />
          </div>
          <Select
            label={t("repeat.interval")}
            value={intervalWeeks}
            options={upTo(52)}
            name={(weeks) =>
              weeks === 1 ? t("repeat.kind.weekly") : t("repeat.interval.weeks", { weeks })
            }
            onChange={(intervalWeeks) => change({ intervalWeeks })}
          />
        </>
      )}
      {kind === "monthly_date" && (
        <Select
          label={t("repeat.dayOfMonth")}
          value={rule.dayOfMonth}
          options={upTo(31)}
          name={(day) => (day === 31 ? t("repeat.lastDay") : `${day}`)}
          onChange={(dayOfMonth) => change({ dayOfMonth })}
        />
      )}
      {kind === "monthly_weekday" && (
        <>
          <Select
            label={t("repeat.weekOfMonth")}
            value={rule.weekOfMonth}
            options={[1, 2, 3, 4, -1]}
            name={(week) => weekName(week, t)}
            onChange={(weekOfMonth) => change({ weekOfMonth })}
          />
          <Select
            label={t("repeat.weekday")}
            value={days[0]}
            options={upTo(7)}
            name={(day) => weekdayName(day, language)}
            onChange={(day) => change({ days: [day] })}
          />
        </>
      )}
      <Field
        type="date"
        label={t("repeat.start")}
        value={rule.startDate ?? ""}
        onChange={({ target }) => change({ startDate: target.value })}
      />
      <Field
        type="time"
        label={t("time.time")}
        value={rule.time}
        onChange={({ target }) => change({ time: target.value })}
      />
      <Select
        label={t("repeat.zone")}
        value={timeZone}
        options={[...new Set([timeZone, ...Intl.supportedValuesOf("timeZone")])].sort()}
        name={(zone) => zone.replaceAll("_", " ")}
        onChange={(timeZone) => change({ timeZone })}
      />
      {kind !== "working_days" && kind !== "last_working_day" && (
        <div className="col-span-2">
          <Select
            label={t("repeat.onDayOff")}
            value={rule.onDayOff ?? (kind === "weekly" ? "skip" : "previous")}
            options={ON_DAY_OFF}
            name={(choice) => t(`repeat.onDayOff.${choice}`)}
            onChange={(onDayOff) => change({ onDayOff })}
          />
        </div>
      )}
    </>
  );
}

function Select<T extends string | number>({
  label,
  value,
  options,
  name,
  onChange,
}: {
  readonly label: string;
  readonly value: T | undefined;
  readonly options: readonly T[];
  readonly name: (option: T) => string;
  readonly onChange: (option: T) => void;
}) {
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="mb-1.5 block text-sm font-semibold">
        {label}
      </label>
      <select
        id={id}
        value={value ?? ""}
        onChange={({ target }) =>
          onChange(options.find((option) => `${option}` === target.value) as T)
        }
        className="h-11 w-full rounded-lg border border-line-strong bg-surface px-2 text-base text-ink"
      >
        {value === undefined && <option value="" disabled />}
        {options.map((option) => (
          <option key={option} value={option}>
            {name(option)}
          </option>
        ))}
      </select>
    </div>
  );
}
