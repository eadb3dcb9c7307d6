import { type ReactNode, useId, useState } from "react";
import { daysBetween, useDates } from "../i18n/dates";
import { useT } from "../i18n/i18n";
import { deviceTimeZone, fieldsOf, PRESETS, presetTime, resolveTime } from "../i18n/localTime";
import { Field } from "../ui/Field";
import { ErrorNotice } from "../ui/Notice";
import { FormDialog } from "./FormDialog";

export const MAX_AHEAD_MS = 365 * 86_400_000;

/** Asks for a time within the next year, in the device's time zone. Load it with `lazyComponent`. */
export default function TimeDialog({
  title,
  action,
  initial,
  suggestion,
  isValid = true,
  onSubmit,
  onClose,
  children,
}: {
  readonly title: string;
  /** The label of the submit button. */
  readonly action: string;
  /** The current time of the item that is being changed. */
  readonly initial?: Date | undefined;
  /** An additional preset, which is listed first. */
  readonly suggestion?: { readonly label: string; readonly at: Date } | undefined;
  readonly isValid?: boolean;
  /** As in `FormDialog`: the dialog closes on success and shows the error otherwise. */
  readonly onSubmit: (at: Date) => Promise<unknown>;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}) {
  const t = useT();
  const dates = useDates();
  const id = useId();
  const zone = deviceTimeZone();
  const now = new Date();
  const presets = [
    ...(suggestion
      ? [{ key: "suggestion", label: suggestion.label, at: () => suggestion.at }]
      : []),
    ...PRESETS.map((key) => ({
      key,
      label: t(`time.${key}`),
      // "In 1 hour" counts from the submission. "Tomorrow" stays the day that was shown.
      at: () => presetTime(key, key === "halfHour" || key === "hour" ? new Date() : now, zone),
    })),
  ];
  const [choice, setChoice] = useState(initial ? "custom" : presets[0]?.key);
  const [fields, setFields] = useState(() =>
    fieldsOf(initial ?? presetTime("tomorrow", now, zone), zone),
  );
  const custom = resolveTime(fields, zone);
  const [isSecond, setSecond] = useState(
    !!initial && custom?.kind === "repeated" && initial >= custom.again,
  );
  const [rejected, setRejected] = useState<Date>();
  const preset = presets.find(({ key }) => key === choice);
  const chosen = () =>
    preset?.at() ?? (custom?.kind === "repeated" && isSecond ? custom.again : custom?.at);

  const submit = async () => {
    const at = chosen();
    const aheadMs = Number(at) - Date.now();
    if (at && aheadMs > 0 && aheadMs <= MAX_AHEAD_MS) {
      return onSubmit(at);
    }
    setRejected(at);
    return false;
  };
  const describe = (at: Date) =>
    daysBetween(now, at) === 0 ? dates.time(at) : `${dates.day(at, now)} ${dates.time(at)}`;

  return (
    <FormDialog
      title={title}
      hint={t("time.zone", { zone: zone.replaceAll("_", " ") })}
      action={action}
      isValid={isValid && chosen() !== undefined}
      onSubmit={submit}
      onClose={onClose}
    >
      <fieldset aria-label={t("time.when")}>
        {presets.map(({ key, label, at }) => (
          <Choice
            key={key}
            group={id}
            label={label}
            detail={describe(at())}
            checked={choice === key}
            onChoose={() => setChoice(key)}
          />
        ))}
        <Choice
          group={id}
          label={t("time.custom")}
          checked={!preset}
          onChoose={() => setChoice("custom")}
        />
      </fieldset>
      {!preset && (
        <div className="grid grid-cols-2 gap-x-3">
          {(["date", "time"] as const).map((type) => (
            <Field
              key={type}
              type={type}
              label={t(`time.${type}`)}
              value={fields[type]}
              onChange={({ target }) => setFields({ ...fields, [type]: target.value })}
            />
          ))}
          <p role="status" className="phrases col-span-2 text-sm text-ink-soft not-empty:pt-3">
            {custom && custom.kind !== "exact"
              ? t(`time.${custom.kind}`, { time: dates.time(custom.at) })
              : null}
          </p>
          {custom?.kind === "repeated" && (
            <fieldset aria-label={t("time.occurrence")} className="col-span-2">
              <Choice
                group={`${id}-repeated`}
                label={t("time.first")}
                checked={!isSecond}
                onChoose={() => setSecond(false)}
              />
              <Choice
                group={`${id}-repeated`}
                label={t("time.second")}
                checked={isSecond}
                onChoose={() => setSecond(true)}
              />
            </fieldset>
          )}
        </div>
      )}
      {Number(rejected) === Number(chosen()) && <ErrorNotice>{t("time.range")}</ErrorNotice>}
      {children}
    </FormDialog>
  );
}

function Choice({
  group,
  label,
  detail,
  checked,
  onChoose,
}: {
  readonly group: string;
  readonly label: string;
  readonly detail?: string;
  readonly checked: boolean;
  readonly onChoose: () => void;
}) {
  return (
    <label className="-mx-2 flex min-h-11 items-center gap-3 rounded-lg px-2 text-sm hover:bg-wash md:min-h-9">
      <input
        type="radio"
        name={group}
        checked={checked}
        data-autofocus={checked || undefined}
        onChange={onChoose}
        className="size-4 shrink-0 accent-(--ink)"
      />
      <span className="flex-auto">{label}</span>
      <span className="tabular text-end text-fine text-ink-soft">{detail}</span>
    </label>
  );
}
