import type { ServerSettings } from "@kodama/client";
import { Setting, Switch } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { isFixed, withValue } from "./settings";
import { useTeamSettings } from "./TeamSettings";

const SELECT = "h-10 w-52 max-w-full rounded-lg border border-edge bg-raise px-2 md:h-9";

/** A choice of labels by value. */
export function TeamChoice<K extends "registration" | "emoji" | "roomRetention">({
  name,
  label,
  options,
}: {
  readonly name: K;
  readonly label: string;
  readonly options: Readonly<Record<ServerSettings[K], string>>;
}) {
  const { values, saved, change } = useTeamSettings();
  return isFixed(saved, name) ? (
    <FixedSetting label={label} value={options[saved[name]]} />
  ) : (
    <Setting label={label}>
      <select
        aria-label={label}
        value={values[name]}
        onChange={(event) => change({ [name]: event.target.value })}
        className={SELECT}
      >
        {Object.entries<string>(options).map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </Setting>
  );
}

export function TeamSwitch({
  name,
  label,
  hint,
}: {
  readonly name: "linkPreviews" | "offlineStorage";
  readonly label: string;
  readonly hint: string;
}) {
  const t = useT();
  const { values, change } = useTeamSettings();
  const isOn = values[name] === true;
  return isFixed(values, name) ? (
    <FixedSetting label={label} value={t(isOn ? "team.on" : "team.off")} />
  ) : (
    <Setting label={label} hint={hint}>
      <Switch label={label} isOn={isOn} onChange={(value) => change({ [name]: value })} />
    </Setting>
  );
}

/** A select with preset values. A custom value set elsewhere is added to them. */
export function TeamNumber({
  name,
  label,
  presets,
  format,
}: {
  readonly name: "editWindowS" | "maxFileSize" | "fileQuota" | "fileQuotaPerPerson";
  readonly label: string;
  readonly presets: readonly number[];
  readonly format: (value: number) => string;
}) {
  const { values, saved, change } = useTeamSettings();
  return isFixed(saved, name) ? (
    <FixedSetting label={label} value={format(saved[name])} />
  ) : (
    <Setting label={label}>
      <select
        aria-label={label}
        value={values[name]}
        onChange={(event) => change({ [name]: Number(event.target.value) })}
        className={SELECT}
      >
        {withValue(presets, saved[name]).map((item) => (
          <option key={item} value={item}>
            {format(item)}
          </option>
        ))}
      </select>
    </Setting>
  );
}

/** A read-only setting that is fixed by the server's configuration. */
export function FixedSetting({ label, value }: { readonly label: string; readonly value: string }) {
  const t = useT();
  return (
    <Setting label={label} hint={t("team.fixed")}>
      <span className="font-semibold wrap-anywhere">{value}</span>
    </Setting>
  );
}
